// Stops talking to a peer that has been silent for 25 rounds.

fn on_start(book) { this.silent = #{}; }

fn on_timer() {
    for peer in this.peers {
        this.silent[peer] = (this.silent[peer] ?? 0) + 1;
        if this.silent[peer] > 25 { continue; }
        send(peer, #{ kind: "table", books: this.books });
    }
}

fn on_message(m, from) {
    this.silent[from] = 0;
    this.merge(m.books);
}

fn merge(books) {
    for port in books.keys() {
        let known = this.books[port];
        if known == () || books[port].version > known.version { this.books[port] = books[port]; }
    }
}
