// Infect and die: who hears news tells three others, picked at random, and never again.

fn on_start(book) { this.is_new = true; }

fn on_timer() {
    if this.is_new { this.on_news(); }
}

fn on_news() {
    this.is_new = false;
    let mine = this.books[this.port];
    tell(#{ uuid: new_id(), port: this.port, version: mine.version, ttl: 255, payload: mine.book });
}

fn on_message(m, from) {
    let known = this.books[m.port];
    if known != () && m.version <= known.version { return; }
    this.books[m.port] = #{ book: m.payload, version: m.version };
    m.ttl -= 1;
    tell(m);
}

fn tell(m) {
    for peer in random_peers(3, m) { send(peer, m); }
}
