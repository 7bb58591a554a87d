// Nodes fetch each other's logs from where they stopped. After a restart a log begins anew, and its readers skip entries.

fn on_start(book) {
    this.log = [];
    this.read = #{};
    for port in this.books.keys() { this.note(port); }
}

fn note(port) {
    let row = this.books[port];
    this.log.push(#{ port: port, book: row.book, version: row.version });
}

fn on_news() { this.note(this.port); }

fn on_timer() {
    for peer in this.peers { send(peer, #{ kind: "fetch", next: this.read[peer] ?? 0 }); }
}

fn on_message(m, from) {
    if m.kind == "fetch" {
        if m.next < this.log.len() {
            send(from, #{ kind: "entries", entries: this.log.extract(m.next), next: this.log.len() });
        }
        return;
    }
    this.read[from] = m.next;
    for entry in m.entries {
        let known = this.books[entry.port];
        if known == () || entry.version > known.version {
            this.books[entry.port] = #{ book: entry.book, version: entry.version };
            this.note(entry.port);
        }
    }
}
