// Solves examples/exercises/sampling.txt: two nodes swap views, and keep the youngest entries.
const QUESTION = "members";
fn on_start(book) { this.view = #{}; }
fn offer() { let v = this.view; v[this.port] = 0; v }
fn on_timer() {
    if this.view.is_empty() { for p in this.peers { this.view[p] = 0; } }
    if this.view.is_empty() { return; }
    for p in this.view.keys() { this.view[p] += 1; }
    let ports = this.view.keys();
    send(ports[random(ports.len())], #{ kind: "push", view: this.offer() });
}
fn on_message(m, from) {
    if m.kind == "push" { send(from, #{ kind: "pull", view: this.offer() }); }
    for p in m.view.keys() { if p != this.port { this.view[p] = min(m.view[p], this.view.get(p, 999)); } }
    let ports = this.view.keys(); ports.shuffle();
    let ages = this.view;
    for p in ports.order(|a, b| ages[a] - ages[b]).extract(7) { this.view.remove(p); }
}
fn answer() { this.view.keys() }
