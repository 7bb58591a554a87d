// Solves examples/exercises/membership.txt: the nodes gossip when each was last alive.
const QUESTION = "members";

fn on_start(book) { this.at = #{}; }

fn on_timer() {
    this.at[this.port] = now();
    let targets = (this.answer() + this.peers) - [this.port];
    targets.shuffle();
    targets.truncate(2);
    for port in targets { send(port, #{ at: this.at }); }
}

fn on_message(m, from) {
    for port in m.at.keys() { this.at[port] = max(m.at[port], this.at.get(port, 0)); }
}

fn answer() { this.at.keys().filter(|port| now() - this.at[port] < 12000) }
