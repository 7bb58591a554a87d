// Solves examples/exercises/leader.txt: the highest port that has spoken of late.
const QUESTION = "leader";

fn on_start(book) { this.heard = #{}; }

fn on_timer() {
    for peer in this.peers { send(peer, #{ kind: "alive" }); }
}

fn on_message(m, from) { this.heard[from] = now(); }

fn answer() {
    let leader = this.port;
    for port in this.heard.keys() {
        if now() - this.heard[port] < 5000 && port > leader { leader = port; }
    }
    leader
}
