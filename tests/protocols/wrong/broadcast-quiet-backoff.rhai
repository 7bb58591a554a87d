// Repeats its values ever more seldom, until it learns a new one.
const QUESTION = "set";
fn on_start(book) { this.values = []; this.pause = 1; this.quiet = 0; }
fn answer() { this.values }
fn learn(value) {
    if value !in this.values { this.values.push(value); this.pause = 1; }
}
fn on_request(request) { this.learn(request.value); }
fn on_message(m, from) { for value in m.values { this.learn(value); } }
fn on_timer() {
    this.quiet += 1;
    if this.quiet < this.pause { return; }
    this.quiet = 0;
    this.pause *= 2;
    for peer in this.peers { send(peer, #{ values: this.values }); }
}
