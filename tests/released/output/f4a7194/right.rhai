fn news(book, version) {
    #{ uuid: new_id(), port: this.port, version: version, ttl: 8, payload: book }
}

fn on_start(book) {
    this.seen = [];
    this.books = #{};
    this.books[this.port] = #{ book: book, version: 1 };
}

fn on_message(m, from) {
    if m.uuid in this.seen { return; }
    this.seen.push(m.uuid);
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

fn on_timer() {
    let mine = this.books[this.port];
    let m = this.news(mine.book, mine.version);
    for peer in this.peers { send(peer, m); }
}
