// Solves examples/exercises/maximum.txt.
const QUESTION = "max";

fn on_start(book) { this.highest = 0; }

fn on_request(request) { this.highest = max(this.highest, request.value); }

fn on_timer() {
    for peer in this.peers { send(peer, #{ highest: this.highest }); }
}

fn on_message(m, from) { this.highest = max(this.highest, m.highest); }

fn answer() { this.highest }
