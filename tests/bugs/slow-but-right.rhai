// Has no bug: in one round of five it tells one peer one row.

fn on_timer() {
    if random(5) > 0 { return; }
    let ports = this.books.keys();
    let port = ports[random(ports.len())];
    let row = this.books[port];
    send(random_peer(), #{ uuid: new_id(), port: port, version: row.version, ttl: 1, payload: row.book });
}

fn on_message(m, from) {
    let known = this.books[m.port];
    if known == () || m.version > known.version {
        this.books[m.port] = #{ book: m.payload, version: m.version };
    }
}
