// Anti-entropy: once a round everyone compares all that they know with one other, picked at random.

fn on_timer() {
    let partner = random_peer();
    if partner != () { send(partner, #{ kind: "exchange", books: this.books }); }
}

fn on_message(m, from) {
    // A rumor that a person hands over is a table with one row.
    if m.books == () {
        m.books = #{};
        if m.port != this.port { m.books[m.port] = #{ book: m.payload, version: m.version }; }
    }
    if m.kind == "exchange" { send(from, #{ kind: "table", books: this.books }); }
    for port in m.books.keys() {
        let theirs = m.books[port];
        let known = this.books[port];
        if known == () || theirs.version > known.version { this.books[port] = theirs; }
    }
}

// With the random draws of the built-in protocol, the two give the same run.
const SAME_AS = "anti-entropy";
