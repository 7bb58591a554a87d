// Wrong: a lost message takes its halves along.
const QUESTION = "average";

fn on_start(book) { this.sum = 0.0; this.weight = 1.0; }

fn on_request(request) { this.sum += request.value; }

fn on_timer() {
    if this.peers.is_empty() { return; }
    this.sum /= 2;
    this.weight /= 2;
    send(random_peer(), #{ sum: this.sum, weight: this.weight });
}

fn on_message(m, from) { this.sum += m.sum; this.weight += m.weight; }

fn answer() { this.sum / this.weight }
