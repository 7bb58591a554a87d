// Each node counts its own requests, and tells one peer a round the highest count that it knows of each node.
const QUESTION = "sum";

fn on_start(book) { this.counts = #{}; }

fn on_request(request) { this.counts[this.port] = (this.counts[this.port] ?? 0) + request.value; }

fn answer() { this.counts.values().reduce(|sum, count| sum + count, 0) }

fn on_timer() {
    for peer in random_peers(1) { send(peer, #{ kind: "counts", counts: this.counts }); }
}

fn on_message(m, from) {
    for port in m.counts.keys() { this.counts[port] = max(this.counts[port] ?? 0, m.counts[port]); }
}
