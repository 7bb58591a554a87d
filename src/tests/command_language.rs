//! Tests of tolerant parsing: the case files, and random lines and messages in many notations, are read as they were meant.

use std::fs;

use crate::analysis::caption::{YOU, paused_caption};
use crate::analysis::snapshot::Snapshotter;
use crate::base::rng::Seed;
use crate::base::time::Span;
use crate::command::{Statement, parse, parse_recorded, statements};
use crate::message::WireMessage;
use crate::runs::loader::{LoadedRun, to_script};
use crate::runs::scenario::ScenarioFile;
use crate::simulation::Simulation;
use crate::simulation::recording::EXACT;
use proptest::prelude::*;

use crate::tests::cases;

fn read_case(name: &str) -> String {
    let path = format!("{}/tests/data/cases/{name}", env!("CARGO_MANIFEST_DIR"));
    fs::read_to_string(path).expect(name)
}

/// Runs a case file with additional lines; returns the run and the parser's notes.
fn case(name: &str, more: &str) -> (Simulation, Vec<String>) {
    let text = read_case(name) + more;
    let script = ScenarioFile::parse(&text).unwrap_or_else(|e| panic!("{name}: {e}"));
    let mut room = script.begin(None, &[]).expect(name);
    room.finish().unwrap_or_else(|e| panic!("{name}: {e}"));
    (room.simulation, script.notes)
}

fn last_command(run: &Simulation) -> String {
    let last = run.commands().last().expect("a command was given");
    last.command.to_string()
}

fn commands(run: &Simulation) -> Vec<String> {
    let all = run.commands().iter();
    all.map(|given| given.command.to_string()).collect()
}

fn favourite(run: &Simulation, name: &str) -> String {
    let id = run.directory().named(name).expect(name);
    let node = &run.members().get(id).expect(name).node;
    run.directory().title(node.favourite()).to_string()
}

const GATSBY: &str = r#"send jimmy {"uuid":"a1","address":"196.18.1.0","port":"80","version":VERSION,"ttl":4,"payload":"gatsby"}"#;

#[test]
fn messages_that_are_not_valid_json_are_read() {
    let (run, notes) = case("messages/as-published.txt", "");
    assert_eq!(
        last_command(&run),
        r#"send jimmy {"uuid":"asdijfaojf3232","address":"196.18.1.0","port":"80","version":0,"ttl":4,"payload":"bookname"}"#
    );
    assert_eq!(
        notes,
        [
            "line 6: it is not quite JSON, but was read anyway: names without quotes, single quotes, commas missing, comments",
            "line 6: there is no version, so it counts as version 0"
        ]
    );
    let (run, notes) = case("messages/curly-quotes.txt", "");
    assert_eq!(last_command(&run), GATSBY.replace("VERSION", "0"));
    assert_eq!(
        notes[0],
        "line 6: it is not quite JSON, but was read anyway: curly quotes"
    );
    let (run, notes) = case("messages/capitals.txt", "");
    assert_eq!(last_command(&run), GATSBY.replace("VERSION", "3"));
    assert_eq!(
        notes,
        [
            "line 6: \"UUID\", \"Address\", \"Port\", \"Version\", \"TTL\" and \"Payload\" were taken for uuid, \
             address, port, version, ttl and payload"
        ]
    );
    let (run, notes) = case("messages/over-lines.txt", "");
    assert_eq!(last_command(&run), GATSBY.replace("VERSION", "3"));
    assert_eq!(notes, [""; 0], "valid JSON with line breaks needs no note");
}

#[test]
fn localhost_is_this_machine() {
    let (run, notes) = case("messages/localhost.txt", "");
    assert_eq!(
        notes,
        ["line 6: localhost is this machine, 127.0.0.1, so it is about the node on port 82"]
    );
    let of = |name: &str| run.directory().named(name).expect(name);
    let jimmy = &run.members().get(of("jimmy")).expect("jimmy").node;
    let (origin, row) = jimmy.books().iter().next().expect("jimmy knows something");
    assert_eq!(origin, of("tod"), "tod has this port");
    assert_eq!(&**run.directory().title(row.book), "gatsby");
}

#[test]
fn lines_with_other_quotes_units_and_names_are_read() {
    for (name, note) in [
        (
            "lines/single-quotes.txt",
            "line 1: single quotes were taken for double ones",
        ),
        (
            "lines/curly-title.txt",
            "line 1: curly quotes were taken for straight ones",
        ),
    ] {
        let (run, notes) = case(name, "");
        assert_eq!(favourite(&run, "jimmy"), "Dune", "{name}");
        assert_eq!(notes, [note]);
    }
    let script =
        ScenarioFile::parse(&read_case("lines/blank-before-unit.txt")).expect("it is read");
    let at = script
        .steps
        .iter()
        .map(|step| step.at.map(|at| at.to_string()));
    let at: Vec<Option<String>> = at.collect();
    assert_eq!(at, [None, Some("2s".to_owned()), Some("3s".to_owned())]);
    assert_eq!(script.notes, ["line 3: 3 s was taken for 3s"]);
    let (run, _) = case("lines/shell-and.txt", "");
    assert_eq!(commands(&run), ["new jimmy:81", "new tod:82"]);
    let (run, notes) = case("lines/topology-full.txt", "");
    assert_eq!(commands(&run)[0], "set topology complete");
    assert_eq!(notes, ["line 1: full was taken for complete"]);
    let (run, notes) = case("lines/combining-marks.txt", "");
    assert_eq!(commands(&run), ["new अर्जुन:81"]);
    assert_eq!(notes, [""; 0]);
    let (run, notes) = case("lines/caption-loss.txt", "run until converged");
    assert_eq!(notes, [""; 0]);
    let caption = paused_caption(&run, &Snapshotter::default().snapshot(&run), 0, &|_| YOU)
        .expect("a paused run");
    let summary = run.summary();
    let lost = summary.lost;
    let way = summary.in_flight;
    let ends = format!("{lost} were lost and {way} were still in flight.");
    assert!(lost > 1 && caption.ends_with(&ends), "{caption}");
}

#[test]
fn errors_say_what_is_wrong_where_and_what_to_write() {
    cases::check("src/tests/command_language/refused.txt", |line| {
        parse(line).expect_err(line).to_string()
    });
}

#[test]
fn errors_in_a_file_name_their_line() {
    cases::check("src/tests/command_language/files.txt", |text| {
        let room = ScenarioFile::parse(text).and_then(|script| script.begin(None, &[]));
        let ended = room.and_then(|mut room| room.finish());
        ended.expect_err(text).to_string()
    });
}

#[test]
fn lines_are_described() {
    cases::check("src/tests/command_language/meanings.txt", |line| {
        let parsed = parse(line).expect(line).expect(line);
        parsed.line.statement.meaning()
    });
}

/// Returns a line in its canonical form with the parser's notes, or the error.
fn said(line: &str) -> String {
    match parse(line) {
        Ok(None) => String::new(),
        Ok(Some(read)) => {
            if read.notes.is_empty() {
                read.line.to_string()
            } else {
                format!("{} ({})", read.line, read.notes.join("; "))
            }
        }
        Err(e) => format!("no: {e}"),
    }
}

#[test]
#[rustfmt::skip]
fn notations_of_other_tools_are_read_or_explained() {
    for (line, answer) in [
        ("book ada Ender's", "book ada \"Ender's\""),
        ("book ada Ender’s", "book ada \"Ender’s\""),
        ("book ada 'Ender's Game'", "book ada \"Ender's Game\" (single quotes were taken for double ones)"),
        ("book ada ‘Ender’s Game’", "book ada \"Ender’s Game\" (curly quotes were taken for straight ones)"),
        ("book ada \"Ender's Game\"", "book ada \"Ender's Game\""),
        ("book ada «Dune»", "book ada \"Dune\" (« was taken for a quote)"),
        ("book ada 'tis", "no: a closing quote is missing; if it belongs to the title, put all of it in double quotes (column 10)"),
        ("book ada The Idiot", "no: a title of several words needs quotes, like \"The Idiot\" (column 14)"),
        ("run 5 s", "run 5s (5 s was taken for 5s)"),
        ("run 5 seconds", "run 5s (5 seconds was taken for 5s)"),
        ("run 2,5s", "run 2.5s (2 , 5s was taken for 2.5s)"),
        ("run 500MS", "run 500ms (500MS was taken for 500ms)"),
        ("at 3 s kill ada", "at 3s kill ada (3 s was taken for 3s)"),
        ("loss 10 %", "loss 10% (10 % was taken for 10%)"),
        ("loss 10 percent a -> b", "loss 10% a -> b (10 percent was taken for 10%)"),
        ("loss burst 10 % 5", "loss burst 10% 5 (10 % was taken for 10%)"),
        ("latency 100 ms from ada", "latency 100ms from ada (100 ms was taken for 100ms)"),
        ("latency uniform 20 ms .. 200 ms", "latency uniform 20ms..200ms (20 ms .. 200 ms was taken for 20ms..200ms)"),
        ("latency uniform 20ms-200ms to ada", "latency uniform 20ms..200ms to ada (20ms-200ms was taken for 20ms..200ms)"),
        ("latency lognormal 50 ms 400 ms", "latency lognormal 50ms 400ms (50 ms was taken for 50ms; 400 ms was taken for 400ms)"),
        ("bandwidth 64 kB/s queue 10", "bandwidth 64kB/s queue 10 (64 kB/s was taken for 64kB/s)"),
        ("churn 6 /min down 5 s", "churn 6/min down 5s (6 /min was taken for 6/min; 5 s was taken for 5s)"),
        ("slow ada 300 ms", "slow ada 300ms (300 ms was taken for 300ms)"),
        ("drift ada +10 %", "drift ada +10% (+10 % was taken for +10%)"),
        ("link 81 s", "link 81 s"),
        ("$ watercooler new jimmy:81", "new jimmy:81 (the $ at the beginning was left out)"),
        ("PS C:\\> watercooler new jimmy:81", "new jimmy:81 (PS C:\\> was left out)"),
        ("me@here:~$ ./watercooler new 12", "new 12 (me@here:~$ was left out)"),
        ("% watercooler new 12 &", "new 12 (the % at the beginning was left out)"),
        ("python3 watercooler.py new 12", "new 12 (python3 was left out)"),
        ("kill watercooler", "kill watercooler"),
        ("set ttl=4", "set ttl 4 (the = was left out)"),
        ("watercooler set topology = full", "set topology complete (the = was left out; full was taken for complete)"),
        ("cut ada --> tod", "cut ada -> tod (--> was taken for ->)"),
        ("link ada <-> tod", "link ada tod (the <-> was left out)"),
        ("// a comment", "no: there is no command //; a comment begins with # (column 1)"),
        ("wget localhost", "no: there is no command wget; send does that: send WHOM {JSON} (column 1)"),
        ("send ada '{\"uuid\": \"a1\", \"address\": \"x\", \"port\": 80, \"version\": 3, \"ttl\": 4, \"payload\": \"b\"}'",
            "send ada {\"uuid\":\"a1\",\"address\":\"x\",\"port\":\"80\",\"version\":3,\"ttl\":4,\"payload\":\"b\"} \
             (single quotes were taken for double ones; the message was taken out of its quotes)"),
        ("send ada '{\"uuid\": \"a1\"}'", "no: the message has no port; add \"port\": \"80\" (column 10)"),
        ("> kill ada", "kill ada (the > at the beginning was left out)"),
        ("./watercooler kill ada;", "kill ada"),
        ("Watercooler KILL ada", "kill ada (KILL was taken for kill)"),
        ("RESTART ada BLANK", "restart ada blank (RESTART was taken for restart; BLANK was taken for blank)"),
        ("kill ALL", "stop (ALL was taken for all)"),
        ("set TTL 4", "set ttl 4 (TTL was taken for ttl)"),
        ("run until Converged", "run until converged (Converged was taken for converged)"),
        ("run until Loss knows Converged", "run until Loss knows Converged"),
        ("stop jimmy", "kill jimmy (stop is for every node; kill jimmy is for one)"),
        ("stop", "stop"),
        ("cut ada → tod", "cut ada -> tod (→ was taken for ->)"),
        ("cut ada <=> tod", "cut ada <-> tod (<=> was taken for <->)"),
        ("kill \"ada\"", "kill ada (the quotes around ada were left out)"),
        ("new Jose\u{301}:81", "new José:81"),
        ("new நண்பன்:81", "new நண்பன்:81"),
        ("new مُحَمَّد", "new مُحَمَّد"),
        ("new می\u{200c}خواهم", "new می\u{200c}خواهم"),
        ("kill a\u{200b}da", "kill ada (invisible characters were left out)"),
        ("book ada \"\u{202e}enuD\"", "book ada \"enuD\" (invisible characters were left out)"),
        ("book ada \"\\u202eenuD\"", "book ada \"\\u202eenuD\""),
        ("\u{feff}kill\u{a0}ada", "kill ada"),
        ("set topology fully-connected", "set topology complete (fully-connected was taken for complete)"),
        ("set topology 2D", "set topology grid (2D was taken for grid)"),
        ("set topology Small-World 4 10 %", "set topology ws 4 10% (Small-World was taken for ws; 10 % was taken for 10%)"),
        ("set topology hexagon", "no: there is no topology hexagon; there are ring, line, star, complete, random K, \
            tree, grid, torus, cube, imperfect, regular K, er P, ws K P, ba M or bridge (column 14)"),
        ("man kill", "help kill (man was taken for help)"),
        ("ls", "no: there is no command ls; the room shows all nodes, and the log all events; try help for the commands (column 1)"),
        ("exit", "no: there is no command exit; there is nothing to leave; stop kills every node (column 1)"),
        ("CLEAR", "no: there is no command CLEAR; there is nothing to clear; stop kills every node, and Start afresh \
            on the page begins again (column 1)"),
        ("spawn 5", "no: there is no command spawn; new does that: new jimmy:81, or new 12 (column 1)"),
        ("new \u{94d}", "no: \"\u{94d}\" is not a name; a name is a letter, then letters, digits, - or _ (column 5)"),
        ("kill ada && kill tod", "no: enter one command at a time; the next one needs its own line (column 10)"),
        // Ports without a name or after a space, and options of shells.
        ("kill :81", "kill 81"),
        ("book ada: Dune", "book ada \"Dune\""),
        ("new jimmy 81", "new jimmy:81 (jimmy 81 was taken for jimmy:81)"),
        ("new jimmy --port 81 --book Dune", "new jimmy:81 book \"Dune\" (jimmy --port 81 was taken for jimmy:81; \
            --book was taken for book)"),
        ("kill -9 ada", "kill ada (-9 was left out)"),
        ("kill *", "stop (* was taken for all)"),
        ("at 3s: kill ada", "at 3s kill ada"),
        ("loss: 10%", "loss 10%"),
        // Signs between a name and its value, with or without spaces. In a title they belong to the title.
        ("new jimmy : 81", "new jimmy:81 (the : was left out; jimmy 81 was taken for jimmy:81)"),
        ("new jimmy:81 book=Dune --join=82", "new jimmy:81 book \"Dune\" join 82 (the = was left out; --join was taken for join)"),
        ("loss = 30 %", "loss 30% (the = was left out; 30 % was taken for 30%)"),
        ("set gossip: 1s", "set gossip 1s"),
        ("watercooler: new 12", "new 12"),
        ("new :81", "no: port 81 needs a name before it: jimmy:81 (column 5)"),
        ("new jimmy :81", "new jimmy:81 (jimmy :81 was taken for jimmy:81)"),
        ("new Гего : 81", "new Гего:81 (the : was left out; Гего 81 was taken for Гего:81)"),
        ("book ada E=mc²", "book ada \"E=mc²\""),
        ("book ada :)", "book ada \":)\""),
        ("new \"jimmy:81\"", "new jimmy:81 (the quotes around jimmy:81 were left out)"),
        ("link ada -- tod", "link ada tod (the -- was left out)"),
        ("link ada and tod", "link ada tod (the and was left out)"),
        ("link and to", "link and to"),
        ("heal all", "heal"),
        ("`new 12`", "new 12 (the quotes around the command were left out)"),
        ("\"new \\\"ada\\\"\"", "new ada (the quotes around ada were left out; the quotes around the command were left out)"),
        ("set loss 10%", "loss 10% (set was left out)"),
        ("new 12 nodes", "new 12"),
        ("run 3 sec.", "run 3s (3 sec. was taken for 3s)"),
        ("book ada ´Dune´", "book ada \"Dune\" (´ was taken for a quote)"),
        ("run for 5s", "run 5s"),
        ("run until 5s", "run to 5s (until was taken for to)"),
        ("kill ada, tod", "kill ada,tod"),
        ("freeze 8001-8003", "freeze 8001..8003"),
        ("after 3s kill ada", "no: there is no command after; at does that: at 5s kill ada (column 1)"),
        ("set topology fully connected", "set topology complete (fully connected was taken for complete)"),
        ("set topology small world 4 10%", "set topology ws 4 10% (small world was taken for ws)"),
        ("set topology ring 4", "no: \"4\" is one word too many: set NAME VALUE (column 19)"),
        // Quotation marks of other languages.
        ("book ada 「Dune」", "book ada \"Dune\" (「 was taken for a quote)"),
        ("book ada《红楼梦》", "book ada \"红楼梦\" (《 was taken for a quote)"),
        ("book ada ‹Dune›", "book ada \"Dune\" (‹ was taken for a quote)"),
        // Messages in the source code of programs, and commands of other tools with any arguments.
        ("send ada json.dumps({\"uuid\": \"a1\", \"address\": \"x\", \"port\": 80, \"version\": 3, \"ttl\": 4, \"payload\": \"b\"})",
            "send ada {\"uuid\":\"a1\",\"address\":\"x\",\"port\":\"80\",\"version\":3,\"ttl\":4,\"payload\":\"b\"} \
             (the text before the message was left out: \"json.dumps\")"),
        ("send ada dict(uuid='a1', address='x', port=80, version=3, ttl=4, payload='b')",
            "send ada {\"uuid\":\"a1\",\"address\":\"x\",\"port\":\"80\",\"version\":3,\"ttl\":4,\"payload\":\"b\"} \
             (it is not quite JSON, but was read anyway: no braces around it, names without quotes, other signs for a \
             colon, single quotes)"),
        ("send ada hello", "no: this should be a message in braces, like {\"uuid\": \"a1\", …} (column 10)"),
        ("curl -d '{", "no: there is no command curl; send does that: send WHOM {JSON} (column 1)"),
        ("a b", "no: there is no command a; try help (column 1)"),
        ("send अर्जुन {\"uuid\": \"☕\", \"port\": x, }", "no: the port is x, but must be a whole number from 1 to 65535 (column 35)"),
        ("send ada {uuid: '☕☕', port: }", "no: \"port\" has no value; write one after the colon (column 23)"),
    ] {
        assert_eq!(said(line), answer, "{line}");
    }
}

#[test]
fn expressions_of_programs_are_read_as_values_or_refused() {
    let with = |uuid: &str, address: &str| {
        let text = format!("{{'uuid': {uuid}, {address}, 'version': 3, 'ttl': 4, 'payload': 'b'}}");
        match WireMessage::read(&text) {
            Ok(read) => format!(
                "{} {}:{}",
                read.message.uuid, read.message.address, read.message.port
            ),
            Err(e) => e,
        }
    };
    let apart = "'address': 'x', 'port': 80";
    for (uuid, address, answer) in [
        ("UUID('12-34')", apart, "12-34 x:80"),
        (
            "str(uuid.uuid4())",
            apart,
            "\"str(uuid.uuid4())\" is computed by a program; write its result (column 10)",
        ),
        (
            "crypto.randomUUID()",
            apart,
            "\"crypto.randomUUID()\" is computed by a program; write its result (column 10)",
        ),
        ("a(1)", apart, "a(1) x:80"),
        ("'a'", "'address': ('x', 80)", "a x:80"),
        ("'a'", "'address': [\"x\", 80]", "a x:80"),
        ("'a'", "'originator': ('x', 80)", "a x:80"),
        ("'a'", "'originator': '80'", "a 127.0.0.1:80"),
    ] {
        assert_eq!(with(uuid, address), answer, "{uuid} {address}");
    }
}

#[test]
fn a_message_is_found_in_the_text_around_it() {
    const MESSAGE: &str = "{\"uuid\":\"a1\",\"address\":\"x\",\"port\":80,\"version\":3,\"ttl\":4,\"payload\":PAYLOAD}";
    let read = |text: &str| WireMessage::read(text).expect(text);
    let plain = MESSAGE.replace("PAYLOAD", "\"Dune\"");
    for (around, name) in [
        ("{\"message\": HERE}", "message"),
        ("{\"type\": \"gossip\", \"data\": HERE}", "data"),
        ("{\"id\": 7, \"payload\": HERE}", "payload"),
    ] {
        let found = read(&around.replace("HERE", &plain));
        assert_eq!(found.message, read(&plain).message, "{around}");
        let note = format!("the content of \"{name}\" was taken for the message");
        assert_eq!(found.notes, [note], "{around}");
    }
    // The field named like a title is the title, even if others come first.
    let book = MESSAGE.replace("PAYLOAD", "{\"name\": \"ann\", \"book\": \"Dune\"}");
    assert_eq!(read(&book).message.payload, "Dune");
}

#[test]
fn recorded_lines_are_read_literally() {
    for line in [
        "book ada 'Dune'",
        "new All:81",
        "run until Converged knows tod",
        "send 81 {\"uuid\":\"a1\",\"address\":\"localhost\",\"port\":\"80\",\"version\":0,\"ttl\":4,\"payload\":\"p\"}",
    ] {
        let read = parse_recorded(line).expect(line).expect(line);
        assert_eq!(read.line.to_string().replace("\"'Dune'\"", "'Dune'"), line);
    }
    assert!(
        parse_recorded("KILL ada").is_err(),
        "not the canonical form"
    );
    assert!(parse_recorded("run 5 s").is_err(), "not the canonical form");
}

#[test]
fn a_text_is_split_into_commands() {
    let text = "# a; b\nkill a; kill b && thaw # c; d\n\nbook a \"x; y\"\nsend a {\n  # }\n  x: 'it; s'\n} # end\nrun \\\n 5s\nstop;";
    let pieces: Vec<(usize, usize, &str)> = statements(text)
        .map(|piece| (piece.line, piece.column, piece.text.trim()))
        .collect();
    assert_eq!(
        pieces,
        [
            (1, 0, "# a; b"),
            (2, 0, "kill a"),
            (2, 7, "kill b"),
            (2, 17, "thaw # c; d"),
            (3, 0, ""),
            (4, 0, "book a \"x; y\""),
            (5, 0, "send a {\n  # }\n  x: 'it; s'\n} # end"),
            (9, 0, "run \\\n 5s"),
            (11, 0, "stop"),
        ]
    );
    let below = "send a # as it came\n\n{ uuid: 1 }\n# no command\n{ x }\nstop";
    let pieces: Vec<&str> = statements(below).map(|piece| piece.text).collect();
    let message = "send a # as it came\n\n{ uuid: 1 }";
    assert_eq!(pieces, [message, "# no command", "{ x }", "stop"]);
    let read = parse("run \\\n 5s").expect("a run").expect("a run");
    assert_eq!(read.line.to_string(), "run 5s");
    let e =
        ScenarioFile::parse("new 3\nsend ada {\n  uuid: a,\n  ☕ port }").expect_err("no colon");
    assert_eq!(
        e.to_string(),
        "line 4: \"☕\" should be a field and its value, like \"ttl\": 4 (column 3)"
    );
    let e = ScenarioFile::parse("kill a; kil b").expect_err("kil");
    assert_eq!(
        e.to_string(),
        "line 1: there is no command kil; did you mean kill? (column 9)"
    );
}

/// A notation for messages: the quotation marks, the separator and so on.
#[derive(Clone, Debug)]
struct Dialect {
    quotes: usize,
    bare_names: bool,
    capitals: bool,
    separator: usize,
    trailing: bool,
    comment: bool,
    numbers_as_text: bool,
    order: usize,
}

impl Dialect {
    fn is_plain(&self) -> bool {
        self.quotes == 0
            && !self.bare_names
            && !self.capitals
            && self.separator == 0
            && !self.trailing
            && !self.comment
            && !self.numbers_as_text
    }

    fn write(&self, message: &WireMessage) -> String {
        let (open, close) =
            [("\"", "\""), ("'", "'"), ("“", "”"), ("„", "“"), ("«", "»")][self.quotes];
        let escaped = |text: &str| {
            let json = serde_json::to_string(text).expect("a text");
            let inner = json[1..json.len() - 1].to_owned();
            // Closing quotation marks within a text are escaped with a backslash.
            let closing: &[char] = [
                &['"'][..],
                &['\''],
                &['“', '”', '„', '‟'],
                &['“', '”', '„', '‟'],
                &['«', '»'],
            ][self.quotes];
            inner
                .replace("\\\"", "\"")
                .chars()
                .fold(String::new(), |mut all, c| {
                    if closing.contains(&c) {
                        all.push('\\');
                    }
                    all.push(c);
                    all
                })
        };
        let text = |text: &str| format!("{open}{}{close}", escaped(text));
        let name = |name: &str| {
            let name = if self.capitals {
                name.to_uppercase()
            } else {
                name.to_owned()
            };
            if self.bare_names {
                name
            } else {
                format!("{open}{name}{close}")
            }
        };
        let number = |number: u64| {
            if self.numbers_as_text {
                text(&number.to_string())
            } else {
                number.to_string()
            }
        };
        let mut fields = [
            format!("{}: {}", name("uuid"), text(&message.uuid)),
            format!("{}: {}", name("address"), text(&message.address)),
            format!("{}: {}", name("port"), text(&message.port.to_string())),
            format!("{}: {}", name("version"), number(message.version)),
            format!("{}: {}", name("ttl"), number(message.ttl.into())),
            format!("{}: {}", name("payload"), text(&message.payload)),
        ];
        fields.rotate_left(self.order);
        let comment = if self.comment {
            " # it's a {comment}\n"
        } else {
            " "
        };
        let separator = [", ", "\n", "; "][self.separator];
        let trailing = if self.trailing { "," } else { "" };
        format!("{{{comment}{}{trailing} }}", fields.join(separator))
    }
}

fn dialect() -> impl Strategy<Value = Dialect> {
    let flags = proptest::array::uniform5(any::<bool>());
    (0_usize..5, 0_usize..3, 0_usize..6, flags).prop_map(|(quotes, separator, order, flags)| {
        let [bare_names, capitals, trailing, comment, numbers_as_text] = flags;
        Dialect {
            quotes,
            bare_names,
            capitals,
            separator,
            trailing,
            comment,
            numbers_as_text,
            order,
        }
    })
}

fn message() -> impl Strategy<Value = WireMessage> {
    let text = "[a-zA-Z0-9 äé☕'\"“«#{}:,\\\\-]{0,20}[a-z☕]";
    let address = "(10|196)\\.[0-9]{1,2}\\.[0-9]{1,2}\\.7";
    (text, address, 1_u16.., 0..1_u64 << 53, any::<u8>(), text).prop_map(
        |(uuid, address, port, version, ttl, payload)| WireMessage {
            uuid,
            address,
            port,
            version,
            ttl,
            payload,
        },
    )
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 300, failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn a_message_in_any_dialect_is_read_as_meant(message in message(), dialect in dialect()) {
        let text = dialect.write(&message);
        let read = WireMessage::read(&text).map_err(|e| TestCaseError::fail(format!("{text}: {e}")))?;
        prop_assert_eq!(&read.message, &message, "{}", &text);
        prop_assert_eq!(read.notes.is_empty(), dialect.is_plain(), "{}: {:?}", text, read.notes);
        // The same text as part of a command.
        let line = format!("send ada {text}");
        let parsed = parse(&line).map_err(|e| TestCaseError::fail(format!("{line}: {e}")))?;
        let canonical = parsed.map(|parsed| parsed.line.to_string());
        prop_assert_eq!(canonical, Some(format!("send ada {message}")));
        let pieces: Vec<&str> = statements(&line).map(|piece| piece.text).collect();
        prop_assert_eq!(pieces, vec![line.as_str()]);
    }

    #[test]
    fn a_line_in_any_dialect_is_read_as_meant(line in line(), spaced: bool, loud: bool, shell: bool, quotes in 0_usize..4) {
        let (verb, rest) = line.split_once(' ').unwrap_or((&line, ""));
        let verb = if loud { verb.to_uppercase() } else { verb.to_owned() };
        let mut written = format!("{verb} {rest}");
        if spaced {
            for unit in ["ms", "s", "%"] {
                // Only numbers have units.
                written = written.split(' ').map(|word| match word.strip_suffix(unit) {
                    Some(number) if !number.is_empty() && number.bytes().all(|b| b.is_ascii_digit()) => format!("{number} {unit}"),
                    _ => word.to_owned(),
                }).collect::<Vec<_>>().join(" ");
            }
        }
        let (open, close) = [("\"", "\""), ("'", "'"), ("“", "”"), ("‘", "’")][quotes];
        if let Some((before, title)) = written.clone().split_once('"') {
            written = format!("{before}{open}{}{close}", title.trim_end_matches('"'));
        }
        if shell {
            written = format!("$ Watercooler {written}");
        }
        let parsed = parse(&written).map_err(|e| TestCaseError::fail(format!("{written}: {e}")))?;
        let parsed = parsed.expect("a command");
        prop_assert_eq!(parsed.line.to_string(), &*line, "{}", &written);
        let is_plain = written == line;
        prop_assert_eq!(parsed.notes.is_empty(), is_plain, "{}: {:?}", written, parsed.notes);
    }

    #[test]
    fn the_position_of_an_error_is_within_the_line(line in "[a-z{}'\"“”;&$ä☕\u{200b}0-9 :,%\\\\\n-]{0,60}") {
        for piece in statements(&line) {
            if let Err(e) = parse(piece.text) {
                prop_assert!(e.start <= e.end && piece.text.get(e.start..e.end).is_some(), "{:?}: {:?}", line, e);
            }
        }
        let _ = WireMessage::read(&line);
        let joined: usize = statements(&line).map(|piece| piece.text.len()).sum();
        prop_assert!(joined <= line.len());
    }

    #[test]
    fn a_mixture_of_comments_quotes_and_braces_is_refused_as_a_message(text in r#"(#|//|/\*|\*/|\n|\{|\}|\[|\(|"|'|ttl:|ä| ){0,8}"#) {
        let read = WireMessage::read(&text);
        prop_assert!(read.is_err_and(|why| !why.is_empty()), "{:?}", text);
    }
}

/// Names in recordings that tolerant parsing would read as something else.
const ODD_NAMES: [&str; 12] = [
    "ada",
    "All",
    "Jose\u{301}",
    "क्\u{200d}ष",
    "Converged",
    "Watercooler",
    "to",
    "and",
    "port",
    "blank",
    "knows",
    "Off",
];
/// Addresses that tolerant parsing would change.
const ODD_ADDRESSES: [&str; 12] = [
    "196.18.1.0",
    "localhost",
    "LocalHost",
    "::1",
    "[::1]:81",
    "127.0.0.2",
    "0.0.0.0",
    "10.0.0.1:90",
    "http://localhost:8001/gossip",
    "x:80",
    "\u{202e}x",
    "cafe\u{301}.example",
];
/// Parts of titles: invisible characters, combining characters, and characters with a meaning in a line or a file.
const ODD_PIECES: [&str; 18] = [
    "Dune",
    " ",
    "\u{200b}",
    "\u{200d}",
    "\u{202e}",
    "\u{feff}",
    "\u{2028}",
    "\u{301}",
    "क्\u{200d}ष",
    "é",
    "\n",
    "\"",
    "'",
    "\\",
    " # ",
    "; ",
    "{",
    "```",
];
/// All commands that contain a name or a text. A and B stand for nodes, T for a title, M for a message.
const WITH_TEXTS: [&str; 39] = [
    "kill A",
    "remove A",
    "restart A",
    "restart A blank",
    "freeze A",
    "thaw A",
    "book A T",
    "delete A",
    "gossip A",
    "send A M",
    "join A B",
    "link A B",
    "unlink A B",
    "partition A | B",
    "cut A -> B",
    "cut A <-> B",
    "isolate A",
    "heal A -> B",
    "loss 10% to A",
    "loss 10% from A",
    "loss 10% A -> B",
    "latency 5ms A <-> B",
    "bandwidth 64kB/s to A",
    "order kept from A",
    "place A London",
    "hold A -> B",
    "release A -> B",
    "message 1 to A",
    "message 1 edit M",
    "slow A 45ms",
    "drift A +5%",
    "clock A 1s",
    "lie A ttl",
    "honest A",
    "flap A up 800ms down 200ms",
    "every 700ms for 300ms partition A | B",
    "new 2 join A",
    "new Eve book T join A",
    "protocol mail over fixed",
];

fn odd_title() -> impl Strategy<Value = String> {
    let pieces = prop::collection::vec(prop::sample::select(&ODD_PIECES[..]), 1..6);
    pieces.prop_map(|pieces| format!("{}x", pieces.concat()))
}

/// Generates a line of [`WITH_TEXTS`] with its title, its address, and whether A and B are swapped.
fn odd_command() -> impl Strategy<Value = (&'static str, String, &'static str, bool)> {
    let line = prop::sample::select(&WITH_TEXTS[..]);
    let address = prop::sample::select(&ODD_ADDRESSES[..]);
    (line, odd_title(), address, any::<bool>())
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 200, failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn a_saved_run_with_any_texts_opens_as_the_same_run(
        names in prop::sample::subsequence(&ODD_NAMES[..], 2),
        title in odd_title(),
        commands in prop::collection::vec(odd_command(), 1..8),
    ) {
        let mut run = Simulation::new(Seed(3));
        let mut give = |line: &str| {
            let read = parse_recorded(line).expect(line).expect(line);
            let Statement::Do(command) = read.line.statement else { panic!("{line}") };
            // Some commands are refused in this run and accepted in others.
            let _ = run.apply(&command);
            run.run_until(run.now() + Span::from_millis(300), u64::MAX);
        };
        give("set gossip 200ms");
        for name in &names {
            give(&format!("new {name}"));
        }
        give(&format!("join {} {}", names[1], names[0]));
        for (line, title, address, is_turned) in &commands {
            let message = WireMessage {
                uuid: title.clone(),
                address: (*address).to_owned(),
                port: 8001,
                version: 3,
                ttl: 4,
                payload: title.clone(),
            };
            let (a, b) = if *is_turned { (names[1], names[0]) } else { (names[0], names[1]) };
            let words = line.split(' ').map(|word| match word {
                "A" => a.to_owned(),
                "B" => b.to_owned(),
                "T" => serde_json::to_string(title).expect("a text"),
                "M" => message.to_string(),
                word => word.to_owned(),
            });
            give(&words.collect::<Vec<_>>().join(" "));
        }
        let recording = run.recording();
        let texts = [to_script(&title, &[], &recording), recording.to_script(), recording.to_json()];
        for text in texts {
            let opened = LoadedRun::bytes("run.txt", text.as_bytes());
            let opened = opened.map_err(|why| TestCaseError::fail(format!("{why}\n{text}")))?;
            prop_assert_eq!(&opened.notes, &[""; 0], "{}", &text);
            let mut again = opened.beginning;
            again.run_to(recording.end).map_err(|why| TestCaseError::fail(format!("{why}\n{text}")))?;
            prop_assert_eq!(again.simulation.fingerprint(), run.fingerprint(), "{}", text);
        }
    }
}

#[test]
fn only_a_file_marked_as_exact_is_read_literally() {
    let send = "at 1s send jimmy {\"uuid\":\"a1\",\"address\":\"localhost\",\"port\":\"82\",\"version\":0,\"ttl\":4,\"payload\":\"b\"}";
    let address = |text: &str| {
        let script = ScenarioFile::parse(text).expect(text);
        script.lines().contains("\"localhost\"")
    };
    assert!(!address(send), "localhost means this machine");
    assert!(address(&format!("seed 1\n{EXACT}\n{send}")));
    // Lines that were added by hand are read tolerantly even in such a file.
    let edited = ScenarioFile::parse(&format!("{EXACT}\n{send}\nKILL jimmy")).expect("it is read");
    assert_eq!((edited.title.as_str(), edited.steps.len()), ("", 2));
    assert_eq!(edited.notes, ["line 3: KILL was taken for kill"]);
    assert_eq!(
        ScenarioFile::parse(&edited.lines()).expect("again").lines(),
        edited.lines()
    );
}

/// A line in its canonical form.
fn line() -> impl Strategy<Value = String> {
    let name = "[a-z]{2,6}x";
    prop_oneof![
        name.prop_map(|name| format!("kill {name}")),
        (name, "[A-Z][a-z]{1,4}('[a-z]{1,3})? [A-Z][a-z]{1,8}")
            .prop_map(|(name, title)| format!("book {name} \"{title}\"")),
        (1_u32..60).prop_map(|seconds| format!("run {}s", seconds * 7 % 59 + 1)),
        (1_u32..999).prop_map(|millis| format!("latency {millis}ms")),
        (1_u32..99, name, name)
            .prop_map(|(share, from, to)| format!("loss {share}% {from} -> {to}")),
        (1_u32..58, name).prop_map(|(seconds, name)| format!("at {seconds}s freeze {name}")),
        (1_u32..999, name).prop_map(|(millis, name)| format!("slow {name} {millis}ms")),
    ]
}
