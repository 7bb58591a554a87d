const QUESTION = "same";
fn answer() { 7 }
