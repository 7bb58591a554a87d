use super::*;

fn canonical(line: &str) -> String {
    let parsed = parse(line).unwrap_or_else(|e| panic!("{line}: {e}"));
    parsed.expect("the line says something").line.to_string()
}

#[test]
fn every_command_is_written_back_in_its_canonical_form_and_read_again() {
    for line in [
        "new jimmy:81",
        "new jimmy",
        "new jimmy:81 book \"The \\\"Great\\\" Gatsby\" join 82",
        "new jimmy:81 join tod:82",
        "new 12",
        "kill jimmy",
        "kill 81",
        "kill jimmy:81",
        "kill 8001..8025,8030,ada",
        "cut 8001..8003 <-> ada,tod",
        "flap 8001..8003 up 4s down 1s",
        "restart all",
        "restart jimmy blank",
        "stop",
        "freeze",
        "freeze jimmy",
        "thaw",
        "thaw 81",
        "book all \"dune\"",
        "send 81 {\"uuid\":\"a1\",\"address\":\"196.18.1.0\",\"port\":\"80\",\"version\":3,\"ttl\":4,\"payload\":\"gatsby\"}",
        "join jimmy 82",
        "link a b",
        "unlink a b",
        "partition a,b | c,d | e",
        "cut a -> b",
        "isolate a",
        "isolate tod:82",
        "heal",
        "heal a -> b",
        "loss 10%",
        "loss 0.5% a -> b",
        "duplicate 2%",
        "duplicate 2% a -> b",
        "latency 100ms",
        "latency uniform 20ms..200ms",
        "latency uniform 20ms..200ms a -> 82",
        "latency normal 100ms 20ms",
        "latency normal 100ms 0s a -> b",
        "latency exponential 80ms",
        "latency exponential 80ms a -> b",
        "latency lognormal 50ms 400ms",
        "latency lognormal 50ms 50ms a -> b",
        "loss burst 10% 5",
        "loss burst 0.5% 1000 a -> b",
        "loss default",
        "loss default from a",
        "duplicate 2% to tod:82",
        "duplicate default a <-> b",
        "latency 20ms a <-> b",
        "latency 20ms from to",
        "latency 20ms to -> from",
        "latency empirical 0%:5ms 50%:20ms 90%:60ms 100%:400ms",
        "latency empirical 0%:0s 0.0001%:1us 100%:1h from 82",
        "latency cities",
        "latency cities a -> b",
        "latency default to b",
        "place all Tokyo",
        "place tod:82 SaoPaulo",
        "bandwidth 64kB/s",
        "bandwidth 1B/s queue 0 from a",
        "bandwidth off a <-> 82",
        "bandwidth default",
        "order kept",
        "order free to a",
        "order default a -> b",
        "cut a <-> b",
        "heal a <-> b",
        "hold a <-> b",
        "release a <-> b",
        "message 17 swap",
        "hold a -> b",
        "release a -> b",
        "message 17 drop",
        "message 17 deliver",
        "message 17 delay 500ms",
        "message 17 duplicate",
        "message 17 hold",
        "message 17 release",
        "message 17 to a",
        "message 17 to jimmy:81",
        "message 17 edit {\"uuid\":\"a1\",\"address\":\"x\",\"port\":\"80\",\"version\":0,\"ttl\":4,\"payload\":\"p\"}",
        "protocol flooding@1",
        "protocol flooding@1 over everyone",
        "protocol rumor@1 push-pull blind coin 4 ties first reset no over fixed",
        "protocol anti-entropy@1 pull digest over everyone",
        "protocol push-sum@1 over everyone",
        "set ttl 4",
        "set gossip 2s",
        "set gossip off",
        "set repick 10s",
        "set cache 1000",
        "set peers 0",
        "set topology ring",
        "set topology random 3",
        "set topology tree",
        "set topology grid",
        "set topology torus",
        "set topology regular 4",
        "set topology er 2.5%",
        "set topology ws 4 10%",
        "set topology ba 2",
        "set topology bridge",
        "run 5s",
        "run to 2.5s",
        "run to 2.5s#3",
        "run until converged",
        "run until loss",
        "run until jimmy knows tod",
        "run until 81 knows tod:82",
        "run until converged:81 knows loss:82",
        "run until jimmy knows \"The \\\"Great\\\" Gatsby\"",
        "run until jimmy knows \"knows\"",
        "run 1 round",
        "run 2 rounds",
        "run 1000000 rounds",
        "seed 42",
        "help",
        "help new",
        "at 2.5s kill jimmy",
        "at 2.5s#3 run 1s",
    ] {
        assert_eq!(canonical(line), line);
    }
}

#[test]
fn other_spellings_become_canonical() {
    for (line, form) in [
        ("watercooler new jimmy:81", "new jimmy:81"),
        ("  new   12  # a dozen", "new 12"),
        ("kill all", "stop"),
        ("freeze all", "freeze"),
        ("book tod dune", "book tod \"dune\""),
        ("cut a->b", "cut a -> b"),
        ("partition a , b|c", "partition a,b | c"),
        ("loss 2500ppm", "loss 0.25%"),
        ("latency 0.1s", "latency 100ms"),
        ("at 2500ms stop", "at 2.5s stop"),
        ("run 1 rounds", "run 1 round"),
        ("run 12 round", "run 12 rounds"),
        ("run 003   rounds # slowly", "run 3 rounds"),
        (
            "watercooler run  until  ada  knows  82",
            "run until ada knows 82",
        ),
        (
            "run until ada knows \"\\u0041\"",
            "run until ada knows \"A\"",
        ),
        ("run to 2500ms#03", "run to 2.5s#3"),
        (
            "send 81 {\"port\": 80, \"uuid\": \"a1\", \"address\": \"x\", \"ttl\": 4, \"payload\": \"p\"} # hello",
            "send 81 {\"uuid\":\"a1\",\"address\":\"x\",\"port\":\"80\",\"version\":0,\"ttl\":4,\"payload\":\"p\"}",
        ),
    ] {
        assert_eq!(canonical(line), form, "{line}");
    }
}

#[test]
fn an_empty_line_has_no_command() {
    for line in ["", "   ", "# nothing", "  # nothing"] {
        assert_eq!(parse(line), Ok(None), "{line:?}");
    }
}

#[test]
fn missing_parts_of_a_message_are_noted() {
    let line = "send 81 {\"uuid\": \"a\", \"address\": \"x\", \"port\": 1, \"ttl\": 4, \"payload\": \"p\", \"mood\": 1}";
    let notes = parse(line).expect(line).expect(line).notes;
    assert_eq!(
        notes,
        [
            "the field \"mood\" is not part of a message and was left out",
            "there is no version, so it counts as version 0"
        ]
    );
}

#[test]
fn an_error_marks_the_words_it_is_about() {
    let line = "  new josé:0";
    let error = parse(line).expect_err(line);
    assert_eq!(&line[error.start..error.end], "josé:0");
    assert_eq!(error.place.column, 7);
}

#[test]
fn a_line_that_is_too_long_is_not_read() {
    let line = "x".repeat(20_001);
    let why = parse(&line).expect_err("too long").to_string();
    assert_eq!(why, "the line is longer than 20 kB, the limit (column 1)");
}

#[test]
fn every_command_is_described() {
    for form in GRAMMAR {
        let parsed = parse(form.example)
            .expect(form.example)
            .expect(form.example);
        assert_ne!(parsed.line.statement.meaning(), "", "{}", form.example);
    }
    let planned = |line: &str| match parse(line).expect(line).expect(line).line.statement {
        Statement::Do(command) => command.planned_meaning(),
        other => panic!("{other} waits for no time"),
    };
    assert_eq!(
        planned("heal"),
        "repairs every partition, cut and isolation"
    );
    assert_eq!(
        planned("every 10s for 3s isolate ada"),
        "every 10s from then on cuts all links to and from ada, and undoes it after 3s"
    );
}

#[test]
fn a_name_in_a_list_is_no_misspelt_command() {
    use super::parse::begins_like_a_command;
    assert!(begins_like_a_command("flop ada up 1s down 1s"));
    assert!(!begins_like_a_command("flo, ada"));
}
