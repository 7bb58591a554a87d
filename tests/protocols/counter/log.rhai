// Each request gets an ID, and is sent to each peer until that confirms it.
const QUESTION = "sum";

fn on_start(book) {
    this.log = #{};
    this.confirmed = #{};
    this.sum = 0;
}

fn add(id, value) {
    if id in this.log { return; }
    this.log[id] = value;
    this.sum += value;
}

fn on_request(request) { this.add(new_id(), request.value); }

fn answer() { this.sum }

fn on_timer() {
    for peer in this.peers {
        let entries = #{};
        for id in this.log.keys() { if (peer + id) !in this.confirmed { entries[id] = this.log[id]; } }
        if !entries.is_empty() { send(peer, #{ kind: "entries", entries: entries }); }
    }
}

fn on_message(m, from) {
    for id in m.entries.keys() {
        this.add(id, m.entries[id]);
        this.confirmed[from + id] = true;
    }
    if m.kind == "entries" { send(from, #{ kind: "ok", entries: m.entries }); }
}
