// Complains about a message that it does not expect, and nobody expects a complaint.

fn on_start(book) { this.open = #{}; }

fn on_timer() {
    for peer in this.peers {
        this.open[peer] = (this.open[peer] ?? 0) + 1;
        send(peer, #{ kind: "ask" });
    }
}

fn on_message(m, from) {
    if m.kind == "ask" {
        send(from, #{ kind: "answer", books: this.books });
    } else if m.kind == "answer" && (this.open[from] ?? 0) > 0 {
        this.open[from] -= 1;
        this.merge(m.books);
    } else {
        send(from, #{ kind: "unexpected" });
    }
}

fn merge(books) {
    for port in books.keys() {
        let known = this.books[port];
        if known == () || books[port].version > known.version { this.books[port] = books[port]; }
    }
}
