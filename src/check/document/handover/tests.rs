use super::*;

const LIBRARY: Handover = Handover {
    makers: "lib.Default lib::Config::new Config",
    takers: &[
        ("lib.Start", 1..usize::MAX),
        ("Node::new*", 0..1),
        (".set", 0..1),
    ],
    fields: ".detector",
    is_plain: true,
};

/// Asserts the places of each program, like `tune(c) 2` for a call and `load 3` for a source.
fn assert_places(is_rust: bool, cases: &[(&str, &str)]) {
    for (code, expected) in cases {
        let write = |OtherCode { name, line, gets }| match gets {
            Some(variable) => format!("{name}({variable}) {line}"),
            None => format!("{name} {line}"),
        };
        let found = Vec::from_iter(LIBRARY.other_code(code, is_rust).into_iter().map(write));
        assert_eq!(found.join(", "), *expected, "{code}");
    }
}

#[test]
fn a_function_that_gets_the_settings_has_to_be_in_the_text() {
    #[rustfmt::skip]
    assert_places(false, &[
        ("c := lib.Default()\ntune(1, &c)\ntune(c)\nlib.Start(h, c)", "tune(c) 2"),
        ("var c lib.Config = lib.Default()\nsame := c\nyaml.Unmarshal(\n  data,\n  same,\n)", "yaml.Unmarshal(same) 3"),
        ("final Config c = new Config();\ntune(c);", "tune(c) 2"),
        ("s.conf = lib.Default()\ntune(other.conf)", "tune(other.conf) 2"),
        ("run(lib.Default())", "run(lib.Default) 1"),
        ("func tune(n int, p *lib.Config) { p.D = n; use(n) }\nfunc main() { c := lib.Default(); tune(1, c) }", ""),
        ("func (s *S) tune(p *lib.Config) {\nmore(p) }\nfunc main() { c := lib.Default(); s.tune(c) }", "more(p) 2"),
        ("func tune(p *lib.Config) {}\nfunc main() { c := lib.Default(); other.tune(c) }", "other.tune(c) 2"),
        ("void tune(Config p) {\nmore(p); }\nvoid main() { var c = new Config(); tune(c); }", "more(p) 2"),
        ("c := lib.Default()\nlog.Print(c)\nuse(c.Name, c == nil)\nalias.Start(h, c)\nx := T{c, 1}", ""),
        ("function tune(p) {}\nconst c = {}\nother.tune(c)\nlib.Start(h, c)", "other.tune(c) 3"),
        ("c := app.Config\nuse(c)", ""),
    ]);
}

#[test]
fn a_name_means_the_variable_that_was_declared_last() {
    #[rustfmt::skip]
    assert_places(false, &[
        ("c := lib.Default()\n_ = c\n_ = other()\nif c != load() {}", ""),
        ("func a() { c := lib.Default()\nif c == nil {}\ngo func() { tune(c) }() }", "tune(c) 3"),
        ("func a() { c := lib.Default()\n}\nfunc b(c int) { use(c) }\nfunc d() { c := load(); use(c) }", ""),
        ("func a() { c := lib.Default()\n}\nfunc b() { use(c) }", ""),
        ("func a() { c = lib.Default() }\nfunc b() { use(c) }", "use(c) 2"),
        ("var c = lib.Default()\nfunc a() { c, err := load() }\nfunc b() { use(c) }", "use(c) 3"),
        ("func conf() { return lib.Default() }\nfunc a(conf C) { lib.Start(h, conf) }", "conf 2"),
        ("c := lib.Default()\nquote := '\"'\ntune(c)\nuse(\"\\\" other(c) \")", "tune(c) 3"),
    ]);
}

#[test]
fn the_source_of_the_settings_has_to_be_in_the_text() {
    #[rustfmt::skip]
    assert_places(false, &[
        ("lib.Start(host, lib.Default(), nil, lib.WithX(x),\n)", ""),
        ("lib.Start(host, c)", "c 1"),
        ("c := lib.Default()\nc.set(\"a\", b)\nother.set(key, 1)\nc.set(name, 1)", "name 4"),
        ("s := server()\nlib.Start(host, s.Option, s.load())", "s.Option 2, s.load 2"),
        ("function mine() {\nrun(x => { return id })\nreturn {} }\nlib.Start(h, mine())", ""),
        ("c, err := load()\nlib.Start(host, c", "load 1"),
        ("c := lib.Default()\nif given.C != nil {\n  c = given.C\n}", "given.C 3"),
        ("o := []lib.Option{lib.WithX(), mine()}\no = append(o, more...)\nlib.Start(h, o...)", "mine 1, more 2"),
        ("func start(o ...lib.Option) {\no = append(o, lib.WithX())\nlib.Start(h, o...) }", "o 2"),
        ("func start(c *lib.Config) error { lib.Start(h, c) }\nfunc main() { start(lib.Default()) }", ""),
        ("func mine() *lib.Config { return lib.Default() }\nfunc main() { lib.Start(h, mine()) }", ""),
        ("func mine() *lib.Config { return load() }\nfunc main() { lib.Start(h, mine()) }", "load 1"),
        ("func mine() []lib.Option {\nreturn []lib.Option{lib.WithId(func() { return id })} }\nfunc a() { lib.Start(h, mine()...) }", ""),
        ("func mine() *lib.Config { return lib.Default() }\nfunc main() { c := mine(); tune(c) }", "tune(c) 2"),
        ("const BASE = { D: d }\nlib.Start(h, { a, ...BASE, ...(given ?? {}) })", "given 2"),
        ("lib.Start(h, myConfig(), a, b, c, d, e)", "myConfig 1, a 1, b 1, c 1, d 1"),
    ]);
}

#[test]
fn rust_changes_settings_only_through_a_mutable_reference() {
    #[rustfmt::skip]
    assert_places(true, &[
        ("let mut c: lib::Config =\n  lib::Config::new();\nshow(&c);\ntune(&mut c);\nrun(c);", "tune(c) 4"),
        ("let c = lib::Config::new();\nlet d = tune(c);\nNode::new_with(d, rng);", "tune 2"),
        ("let b = lib::Config::new();\nlet c = b.clone();\nNode::new(c.clone(), rng);", ""),
        ("let c = if wan { lib::Config::new() } else { Config { a } };\nNode::new(c);", ""),
        ("fn mine() -> Config { lib::Config::new() }\nfn a() { Node::new(mine()) }", ""),
        ("fn mine() -> Config { load() }\nfn a() { Node::new(mine()) }", "mine 2"),
        ("fn new(p: P) { let c = lib::Config::new(); Node::new(c); Other::new(load()); let c = other(); }", ""),
        ("fn a(c: B) {\nlet c = c.clone();\nNode::new(c) }", "c.clone 2"),
        ("fn a() { let c = lib::Config::new(); Self::b(c) }\nfn b(c: Config) { Node::new(c) }", ""),
        ("let a = args();\nNode::new(a.conf);\nNode::new(match x { _ => load() })", "a.conf 2, match 3"),
        ("c.detector = mine();\ntune(&mut c.detector);\nuse_it(&mut c.name);", "mine 1, tune(c.detector) 2"),
        ("Config { a, detector, ..Default::default() };\nConfig { detector: args.d, ..base }", "detector 1, args.d 2, base 2"),
        ("fn tune(&self, p: &mut Config) {\nmore(&mut p) }\nfn a() { let c = Config {}; self.tune(&mut c) }", "more(p) 2"),
    ]);
}

#[test]
fn a_method_of_plain_settings_has_to_be_in_the_text() {
    #[rustfmt::skip]
    assert_places(true, &[
        ("let mut c = lib::Config::new();\nc.tune();\nc.period.take();\nother.tune();\nNode::new(c.clone());", "c.tune(c) 2"),
        ("let c = lib::Config::new()\n  .tuned();", "tuned 2"),
        ("let period = lib::Config::new().period;", ""),
        ("fn tune(&mut self) {}\nfn a() { let mut c = lib::Config::new(); c.tune(); }", ""),
    ]);

    let with_methods = Handover {
        is_plain: false,
        ..LIBRARY
    };
    let code = "let b = lib::Config::new().size(3);\nb.verbose();";
    assert_eq!(with_methods.other_code(code, true), []);
}

#[test]
fn any_text_can_be_followed() {
    for part in [
        "(",
        ")",
        "é=",
        "a=a\n",
        "func a(",
        "lib.Start(h,",
        "\"\\",
        "Config{..",
        "a.",
        "(return ",
        "&",
        "fn a(b),a(b)",
    ] {
        let found = LIBRARY.other_code(&part.repeat(5_000), false);
        assert!(found.len() <= REPORTED_MAX, "{part}");
    }
}
