// The highest value that was requested wins.
const QUESTION = "same";

fn on_start(book) { this.value = 0; }
fn on_request(request) { this.value = max(this.value, request.value); }
fn on_timer() { for peer in this.peers { send(peer, #{ value: this.value }); } }
fn on_message(m, from) { this.value = max(this.value, m.value ?? 0); }
fn answer() { this.value }
