// New values go out in batches, and are sent again each round until the peer confirms them.
const QUESTION = "set";

fn on_start(book) {
    this.values = #{};
    this.fresh = [];
    this.unconfirmed = #{};
    wake(100);
}

fn learn(value) {
    if `${value}` in this.values { return; }
    this.values[`${value}`] = value;
    this.fresh.push(value);
}

fn on_request(request) { this.learn(request.value); }

fn answer() { this.values.values() }

fn on_wake(what) {
    wake(100);
    if this.fresh.is_empty() { return; }
    let id = new_id();
    for peer in this.peers {
        let m = #{ kind: "values", id: id, values: this.fresh };
        this.unconfirmed[peer + id] = #{ peer: peer, m: m, at: now() };
        send(peer, m);
    }
    this.fresh = [];
}

fn on_timer() {
    for sent in this.unconfirmed.values() { if now() - sent.at > 500 { send(sent.peer, sent.m); } }
}

fn on_message(m, from) {
    if m.kind == "ok" {
        this.unconfirmed.remove(from + m.id);
        return;
    }
    for value in m.values { this.learn(value); }
    send(from, #{ kind: "ok", id: m.id });
}
