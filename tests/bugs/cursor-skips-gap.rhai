// Each node keeps a log of changed rows, and pushes each new entry. Once a round it asks its peers for what follows its cursor.
// The bug: an entry that is pushed moves the cursor past those that were lost before it.
fn on_start(book) { this.boot = now(); this.log = this.books.keys(); this.cursor = #{}; }
fn on_news() { this.append_entry(this.port); }
fn append_entry(port) {
    this.log.push(port);
    for peer in this.peers { this.send_log(peer, this.log.len() - 1); }
}
fn send_log(peer, first) {
    let rows = #{};
    for at in first..this.log.len() { rows[this.log[at]] = this.books[this.log[at]]; }
    send(peer, #{ kind: "entries", boot: this.boot, end: this.log.len(), rows: rows });
}
fn on_timer() { for peer in this.peers { send(peer, #{ kind: "ask", cursor: this.cursor[peer] ?? [-1, 0] }); } }
fn on_message(m, from) {
    if m.kind == "ask" {
        let first = if m.cursor[0] == this.boot { m.cursor[1] } else { 0 };
        if first < this.log.len() { this.send_log(from, first); }
        return;
    }
    for port in m.rows.keys() {
        let is_new = m.rows[port].version > (this.books[port]?.version ?? 0);
        if is_new { this.books[port] = m.rows[port]; this.append_entry(port); }
    }
    this.cursor[from] = [m.boot, m.end];
}
