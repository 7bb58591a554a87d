// Push-sum with running sums: a message has all that its sender has ever given to that peer.
const QUESTION = "average";

fn on_start(book) {
    this.sum = 0.0;
    this.weight = 1.0;
    this.given = #{};
    this.taken = #{};
}

fn on_request(request) { this.sum += request.value; }

fn on_timer() {
    if this.peers.is_empty() { return; }
    let peer = random_peer();
    this.sum /= 2;
    this.weight /= 2;

    let old = this.given.get(peer, #{ sum: 0.0, weight: 0.0 });
    this.given[peer] = #{ sum: old.sum + this.sum, weight: old.weight + this.weight };
    send(peer, this.given[peer]);
}

fn on_message(m, from) {
    let old = this.taken.get(from, #{ sum: 0.0, weight: 0.0 });
    if m.weight <= old.weight { return; }
    this.sum += m.sum - old.sum;
    this.weight += m.weight - old.weight;
    this.taken[from] = m;
}

fn answer() { this.sum / this.weight }
