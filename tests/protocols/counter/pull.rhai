// A node asks all peers twice a second, and takes whatever is higher.
const QUESTION = "sum";

fn on_start(book) {
    this.mine = 0;
    this.theirs = #{};
    wake(500);
}

fn on_request(request) { this.mine += request.value; }

fn answer() {
    let sum = this.mine;
    for count in this.theirs.values() { sum += count; }
    sum
}

fn on_wake(what) {
    for peer in this.peers { send(peer, #{ kind: "ask" }); }
    wake(500);
}

fn on_message(m, from) {
    if m.kind == "ask" {
        let counts = this.theirs;
        counts[this.port] = this.mine;
        send(from, #{ kind: "counts", counts: counts });
        return;
    }
    for port in m.counts.keys() {
        if port != this.port && m.counts[port] > (this.theirs[port] ?? 0) { this.theirs[port] = m.counts[port]; }
    }
}
