// Right also after crashes and with newcomers, but its messages grow with the room: every value, and when its node last vouched for it.
const QUESTION = "average";

fn on_start(book) { this.value = 0; this.rows = #{}; this.heard = #{}; }

fn on_request(request) { this.value += request.value; }

fn on_timer() {
    this.rows[this.port] = [now(), this.value];
    for peer in this.peers { send(peer, this.rows); }
}

fn on_message(m, from) {
    for port in m.keys() {
        if port != this.port && m[port][0] > this.rows.get(port, [-1])[0] {
            this.rows[port] = m[port];
            this.heard[port] = now();
        }
    }
}

fn answer() {
    let others = this.heard.keys().filter(|port| now() - this.heard[port] < 5000);
    (this.value + others.map(|port| this.rows[port][1]).sum()) / (others.len() + 1.0)
}
