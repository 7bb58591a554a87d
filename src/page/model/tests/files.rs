//! Tests of opening files.

use super::open;
use crate::page::model::Event;

#[test]
fn a_guessed_encoding_is_named_for_every_kind_of_file() {
    let lesson = include_str!("../../../../lessons/ttl.txt");
    for (name, comment, text) in [
        ("run.txt", "#", "new 3"),
        ("links.csv", "#", "ada,tod\ntod,flo"),
        ("mine.rhai", "//", "fn on_timer() { }"),
        (
            "redis.conf",
            "#",
            "cluster-enabled yes\ncluster-node-timeout 5000",
        ),
        (
            "lesson.txt",
            "#",
            &lesson.replace(|c: char| !c.is_ascii(), ""),
        ),
    ] {
        for (author, is_guess) in [(&b"J\xfcrgen"[..], true), ("Jürgen".as_bytes(), false)] {
            let bytes = [format!("{text}\n{comment} ").as_bytes(), author].concat();
            let mut tab = open(if name == "redis.conf" {
                "?check"
            } else {
                "?explore"
            });
            tab.send(Event::Read(name.to_owned(), Ok(bytes)));
            let notes = tab.model.feedback.notes.concat() + &tab.model.session.notes.concat();
            assert_eq!(
                notes.contains("read as windows-1252"),
                is_guess,
                "{name}: {notes}"
            );
        }
    }
}
