// No confirmations: new values are pushed once, and each round one peer gets all of them.
const QUESTION = "set";

fn on_start(book) {
    this.values = #{};
    this.fresh = [];
}

fn learn(values) {
    for value in values {
        let key = value.to_string();
        if key in this.values { continue; }
        this.values[key] = true;
        if this.fresh.is_empty() { wake(80); }
        this.fresh.push(value);
    }
}

fn on_request(request) { this.learn([request.value]); }

fn on_message(m, from) { this.learn(m.values); }

fn answer() { this.values.keys() }

fn on_wake(what) {
    for peer in this.peers { send(peer, #{ values: this.fresh }); }
    this.fresh = [];
}

fn on_timer() {
    for peer in random_peers(1) { send(peer, #{ values: this.values.keys() }); }
}
