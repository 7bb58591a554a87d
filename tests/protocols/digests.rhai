// Solves examples/exercises/digests.txt: a digest has the length of each node's log.
const QUESTION = "set";

fn on_start(book) { this.logs = #{}; }

fn on_request(request) { this.logs[this.port] = this.logs.get(this.port, []) + [request.value]; }

fn on_timer() {
    if this.peers.is_empty() { return; }
    let lengths = #{};
    for port in this.logs.keys() { lengths[port] = this.logs[port].len(); }
    send(random_peer(), #{ kind: "digest", lengths: lengths });
}

fn on_message(m, from) {
    if m.kind == "digest" {
        let rests = #{};
        for port in this.logs.keys() {
            let start = m.lengths.get(port, 0);
            if start < this.logs[port].len() { rests[port] = [start, this.logs[port].extract(start)]; }
        }
        if !rests.is_empty() { send(from, #{ kind: "rests", rests: rests }); }
        return;
    }

    for port in m.rests.keys() {
        let log = this.logs.get(port, []);
        this.logs[port] = log + m.rests[port][1].extract(log.len() - m.rests[port][0]);
    }
}

fn answer() { this.logs.values().reduce(|all, log| all + log, []) }
