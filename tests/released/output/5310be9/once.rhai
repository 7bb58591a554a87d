// Sends each value once, so it passes a quiet room and does not survive loss.
const QUESTION = "set";

fn on_start(book) { this.values = []; }
fn on_request(request) { this.learn(request.value); }
fn on_message(m, from) { if m.value !in this.values { this.learn(m.value); } }
fn answer() { this.values }

fn learn(value) {
    this.values.push(value);
    for peer in this.peers { send(peer, #{ value: value }); }
}
