const QUESTION = "set";
fn on_start(book) { this.values = []; }
fn on_request(request) { this.values.push(request.value); }
fn on_timer() { for peer in this.peers { send(peer, #{ values: this.values }); } }
fn on_message(m, from) { this.values += m.values - this.values; }
fn answer() { this.values }
