// Forgets its questions after three rounds, and fails on an answer that comes later.

fn on_start(book) { this.round = 0; this.asked = #{}; }

fn on_timer() {
    this.round += 1;
    this.asked[`${this.round}`] = now();
    this.asked.remove(`${this.round - 3}`);
    for peer in this.peers { send(peer, #{ kind: "ask", round: this.round }); }
}

fn on_message(m, from) {
    if m.kind == "ask" {
        send(from, #{ kind: "answer", round: m.round, books: this.books });
        return;
    }
    this.took = now() - this.asked[`${m.round}`];
    this.merge(m.books);
}

fn merge(books) {
    for port in books.keys() {
        let known = this.books[port];
        if known == () || books[port].version > known.version { this.books[port] = books[port]; }
    }
}
