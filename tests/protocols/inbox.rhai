// Tables wait in an inbox until the next round, so a node can have news that this.books does not show.
fn on_start(book) { this.inbox = []; }

fn on_message(m, from) { if m.books != () { this.inbox.push(m.books); } }

fn on_timer() {
    for books in this.inbox {
        for port in books.keys() {
            if port != this.port && books[port].version > (this.books[port]?.version ?? 0) { this.books[port] = books[port]; }
        }
    }
    this.inbox = [];
    for peer in this.peers { send(peer, #{ books: this.books }); }
}
