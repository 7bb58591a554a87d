// SWIM (Das, Gupta and Motivala 2002): ping, ask others to ping, suspect, and only then declare dead.
// It leaves out joining: a node watches only those in this.peers.
// It passes Find a bug with loss, duplicate, reorder and crash.

const QUESTION = "members";
const ACK_MS = 500;
const HELPERS = 3;
const SUSPECT_ROUNDS = 4;
const NEWS_ROUNDS = 6;
const RANK = #{ alive: 0, suspect: 1, dead: 2 };

fn on_start(book) {
    this.members = #{};  // By port. Only a node itself raises its incarnation.
    this.turns = [];     // The members that are still to be pinged.
    for port in this.peers + [this.port] { this.on_peer(port, true); }
}
fn on_peer(port, is_peer) { if is_peer { this.believe(port, "alive", 0); } else { this.members.remove(port); } }
fn answer() { this.members.keys().filter(|port| port != this.port && this.members[port].state != "dead") }

fn on_timer() {
    for port in this.members.keys() {
        this.members[port].rounds += 1;
        let it = this.members[port];
        // 5. Still no ack when the round ends? Suspect it.
        if port == this.awaited && it.state == "alive" { this.believe(port, "suspect", it.incarnation); }

        // 6. A suspect that does not object in time is dead.
        if it.state == "suspect" && it.rounds >= SUSPECT_ROUNDS { this.believe(port, "dead", it.incarnation); }
    }
    // 1. Each round, ping one member.
    this.turns = this.turns.filter(|port| port in this.members && this.members[port].state != "dead");
    if this.turns.is_empty() { this.turns = this.answer(); this.turns.shuffle(); }
    this.awaited = this.turns.pop();
    if this.awaited != () { this.say(this.awaited, "ping", this.awaited, this.port); wake(ACK_MS, this.awaited); }
}

fn on_wake(target) {
    if target != this.awaited { return; }
    // 2. No ack in time? Ask others to ping it for you.
    let others = this.answer().filter(|port| port != target);
    others.shuffle();
    for helper in others.extract(0, HELPERS) { this.say(helper, "ping-req", target, this.port); }
}

fn on_message(m, from) {
    for port in (m.news ?? #{}).keys() { if port in this.members { this.hear(port, m.news[port]); } }
    if m.kind == "ack" && m.target == this.awaited { this.awaited = (); }

    // 3. When asked, ping it, and pass its ack back.
    if m.kind == "ping-req" { this.say(m.target, "ping", m.target, m.asker); }
    if m.kind == "ack" && m.asker != this.port { this.say(m.asker, "ack", m.target, m.asker); }

    // 4. Answer every ping with an ack. News of members rides on both.
    if m.kind == "ping" { this.say(from, "ack", m.target, m.asker); }
}

// News rides on every message: the members whose state has changed lately, the sender and the receiver.
fn say(to, kind, target, asker) {
    let news = this.members.filter(|port, it| it.rounds < NEWS_ROUNDS || port == to || port == this.port);
    send(to, #{ kind: kind, target: target, asker: asker, news: news });
}

// The higher incarnation wins, and then the higher rank. A node objects by raising its own.
fn hear(port, said) {
    let known = this.members[port];
    let is_tie = said.incarnation == known.incarnation;
    if said.incarnation < known.incarnation || is_tie && RANK[said.state] <= RANK[known.state] { return; }
    if port == this.port { this.believe(port, "alive", said.incarnation + 1); }
    if port != this.port { this.believe(port, said.state, said.incarnation); }
}

fn believe(port, state, incarnation) {
    if port in this.members { print(`${port} is ${state}, incarnation ${incarnation}`); }
    this.members[port] = #{ state: state, incarnation: incarnation, rounds: 0 };
}

// Things to try:
// - Delete rule 2, and set SUSPECT_ROUNDS to 1. Ada's link to Edsger is cut, so the living are declared dead.
// - Only delete rule 2. Objections come in time, and all stay right. But in Ada's memory her incarnation rises.
// - Delete rule 6, and type `kill edsger`. He stays a suspect for ever, and everyone still lists him.
