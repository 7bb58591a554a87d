// Each node has a log. It sends each peer the part after the position that the peer has confirmed.
const QUESTION = "set";

fn on_start(book) {
    this.log = [];
    this.known = #{};
    this.confirmed = #{};
    this.read = #{};
    wake(1 + random(140));
}

fn add(value) {
    if value.to_string() in this.known { return; }
    this.known[value.to_string()] = true;
    this.log.push(value);
}

fn on_request(request) { this.add(request.value); }

fn answer() { this.log }

fn on_wake(what) {
    for peer in this.peers {
        let values = this.log.extract(this.confirmed[peer] ?? 0);
        send(peer, #{ kind: "log", values: values, length: this.log.len(), read: this.read[peer] ?? 0 });
    }
    wake(140);
}

fn on_message(m, from) {
    for value in m.values { this.add(value); }
    this.read[from] = max(this.read[from] ?? 0, m.length);
    this.confirmed[from] = max(this.confirmed[from] ?? 0, m.read);
}
