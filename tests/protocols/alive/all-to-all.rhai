// Every node greets all that it has heard of, and counts the rounds since each has greeted it.
const QUESTION = "members";

fn on_start(book) {
    this.known = [];
    this.silent = #{};
}

fn meet(port) { if port != this.port && port !in this.known { this.known.push(port); } }

fn on_timer() {
    for peer in this.peers { this.meet(peer); }
    for port in this.known { send(port, #{ kind: "hello", known: this.silent.keys() }); }
    for port in this.silent.keys() {
        this.silent[port] += 1;
        if this.silent[port] > 8 { this.silent.remove(port); }
    }
}

fn on_message(m, from) {
    this.silent[from] = 0;
    this.meet(from);
    for port in m.known { this.meet(port); }
}

fn answer() { this.silent.keys() }
