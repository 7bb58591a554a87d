// Counts the answers of a round, not who has answered.

fn on_start(book) { this.round = 0; this.answers = 0; }

fn on_timer() {
    this.round += 1;
    this.answers = 0;
    for peer in this.peers { send(peer, #{ kind: "ask", round: this.round }); }
}

fn on_message(m, from) {
    if m.kind == "ask" {
        send(from, #{ kind: "answer", round: m.round, books: this.books });
        return;
    }
    if m.round == this.round { this.answers += 1; }
    this.merge(m.books);
}

fn invariant() {
    if this.answers > this.peers.len() { return "more answers than peers"; }
    true
}

fn merge(books) {
    for port in books.keys() {
        let known = this.books[port];
        if known == () || books[port].version > known.version { this.books[port] = books[port]; }
    }
}
