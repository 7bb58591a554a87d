// Sends each favourite until it is acknowledged, but acknowledges only news.

fn on_start(book) {
    this.open = #{};
    for port in this.books.keys() { this.spread(port); }
}

fn on_news() { this.spread(this.port); }

fn spread(port) {
    for peer in this.peers {
        if peer != port { this.open[`${peer}/${port}`] = #{ peer: peer, port: port }; }
    }
}

fn on_timer() {
    for task in this.open.values() {
        let row = this.books[task.port];
        send(task.peer, #{ kind: "news", port: task.port, book: row.book, version: row.version });
    }
}

fn on_message(m, from) {
    let known = this.books[m.port];
    if m.kind == "ack" {
        if known.version == m.version { this.open.remove(`${from}/${m.port}`); }
        return;
    }
    let key = `${from}/${m.port}/${m.version}`;
    if key in this.seen { return; }
    this.seen.push(key);
    send(from, #{ kind: "ack", port: m.port, version: m.version });
    if known == () || m.version > known.version {
        this.books[m.port] = #{ book: m.book, version: m.version };
        this.spread(m.port);
    }
}
