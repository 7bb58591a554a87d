// Nothing is halved: each node keeps what has flowed to each peer, and moves the flow towards the peer's latest estimate.
// The lower port of a pair decides, and the other takes its word.
const QUESTION = "average";

fn on_start(book) {
    this.value = 0.0;
    this.flows = #{};
    this.versions = #{};
}

fn on_request(request) { this.value += request.value; }

fn on_timer() {
    let lower = this.peers.filter(|peer| peer < this.port);
    if lower.is_empty() { return; }
    let peer = lower[random(lower.len())];
    send(peer, #{ guess: this.answer(), version: this.versions.get(peer, 0) });
}

fn on_message(m, from) {
    let version = this.versions.get(from, 0);
    if from < this.port {
        if m.version > version {
            this.flows[from] = -m.flow;
            this.versions[from] = m.version;
        }
        return;
    }

    if m.version == version {
        this.flows[from] = this.flows.get(from, 0.0) + (this.answer() - m.guess) / 2;
        this.versions[from] = version + 1;
    }
    send(from, #{ flow: this.flows[from], version: this.versions[from] });
}

fn answer() { this.value - this.flows.values().sum() }
