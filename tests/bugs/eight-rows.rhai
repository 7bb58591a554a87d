// Sends at most eight rows of its table, always the first.

fn on_timer() {
    let rows = #{};
    for port in this.books.keys() {
        if rows.len() < 8 { rows[port] = this.books[port]; }
    }
    rows[this.port] = this.books[this.port];
    for peer in this.peers { send(peer, #{ kind: "table", books: rows }); }
}

fn on_message(m, from) { this.merge(m.books); }

fn merge(books) {
    for port in books.keys() {
        let known = this.books[port];
        if known == () || books[port].version > known.version { this.books[port] = books[port]; }
    }
}
