// Heartbeats by gossip: each round three members get the highest heartbeat of each member.
const QUESTION = "members";
const TIMEOUT = 12000;

fn on_start(book) { this.members = #{}; }

fn answer() { this.members.keys().filter(|port| now() - this.members[port].at < TIMEOUT) }

fn on_timer() {
    this.members[this.port] = #{ beat: now(), at: now() };
    let beats = #{};
    for port in this.answer() { beats[port] = this.members[port].beat; }
    let targets = beats.keys();
    for peer in this.peers { if peer !in this.members { targets.push(peer); } }
    targets.remove(targets.index_of(this.port));
    targets.shuffle();
    for port in targets.extract(0, 3) { send(port, #{ kind: "beats", beats: beats }); }
}

fn on_message(m, from) {
    for port in m.beats.keys() {
        let is_news = port !in this.members || m.beats[port] > this.members[port].beat;
        if is_news { this.members[port] = #{ beat: m.beats[port], at: now() }; }
    }
}
