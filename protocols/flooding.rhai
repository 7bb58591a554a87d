// Flooding: everyone passes each message on to all peers, once.

fn on_timer() {
    let mine = this.books[this.port];
    let m = #{ uuid: new_id(), port: this.port, version: mine.version, ttl: 8, payload: mine.book };
    this.seen.push(m.uuid);
    for peer in this.peers { send(peer, m); }
}

fn on_message(m, from) {
    if m.uuid in this.seen { return; }
    this.seen.push(m.uuid);
    if m.port == this.port { return; }
    let known = this.books[m.port];
    if known == () || m.version > known.version {
        this.books[m.port] = #{ book: m.payload, version: m.version };
    }
    if m.ttl <= 1 { return; }
    m.ttl -= 1;
    for peer in this.peers {
        if peer != from { send(peer, m); }
    }
}

// With the random draws of the built-in protocol, the two give the same run.
const SAME_AS = "flooding";
