// Like SWIM: a node pings one member a round, in turn, and keeps pinging one that does not answer before it gives up.
const QUESTION = "members";

fn on_start(book) {
    this.alive = #{};
    this.dead = #{};
    this.waiting = #{};
    this.turn = [];
}

fn tell(port, kind) { send(port, #{ kind: kind, alive: this.alive.keys(), dead: this.dead.keys() }); }

fn on_timer() {
    for peer in this.peers { if peer !in this.dead { this.alive[peer] = true; } }
    if this.turn.is_empty() { this.turn = this.alive.keys().shuffle(); }
    let next = this.turn.pop();
    if next != () && next !in this.waiting { this.waiting[next] = now(); }
    for port in this.waiting.keys() {
        if now() - this.waiting[port] < 9000 { this.tell(port, "ping"); } else { this.bury(port); }
    }
}

fn bury(port) {
    this.dead[port] = true;
    this.alive.remove(port);
    this.waiting.remove(port);
}

fn on_message(m, from) {
    this.waiting.remove(from);
    for port in m.dead { this.bury(port); }
    for port in m.alive + [from] { if port != this.port && port !in this.dead { this.alive[port] = true; } }
    if m.kind == "ping" { this.tell(from, "ack"); }
}

fn answer() { this.alive.keys() }
