// Flooding that compares versions as texts, so that 10 comes before 9.

fn on_timer() {
    let mine = this.books[this.port];
    let m = #{ uuid: new_id(), port: this.port, version: mine.version, ttl: 8, payload: mine.book };
    this.seen.push(m.uuid);
    for peer in this.peers { send(peer, m); }
}

fn on_message(m, from) {
    if m.uuid in this.seen { return; }
    this.seen.push(m.uuid);
    let known = this.books[m.port];
    if known == () || `${m.version}` > `${known.version}` {
        this.books[m.port] = #{ book: m.payload, version: m.version };
    }
    if m.ttl <= 1 { return; }
    m.ttl -= 1;
    for peer in this.peers {
        if peer != from { send(peer, m); }
    }
}
