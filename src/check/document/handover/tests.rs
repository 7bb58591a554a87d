use super::*;
use crate::check::systems::SYSTEMS;
use crate::check::systems::tests::read;

/// Asserts the line of the first doubt about each program, or 0 for none. `NEW` and `START` stand for the two statements.
fn assert_lines(system: &str, [new, start]: [&str; 2], cases: &[(usize, &str)]) {
    let mut faults = String::new();
    for (expected, code) in cases {
        let code = code.replace("NEW", new).replace("START", start);
        let doubts = read(&code, system).doubts();
        if doubts.first().map_or(Some(0), |it| it.line) != Some(*expected) {
            faults += &format!("\n{code}\n{doubts:?}\n");
        }
    }
    assert!(faults.is_empty(), "{faults}");
}

const GO: [&str; 2] = [
    "c := memberlist.DefaultLANConfig()",
    "list, err := memberlist.Create(c)",
];
const RUST: [&str; 2] = [
    "let mut c = foca::Config::new_lan(size);",
    "let foca = Foca::new(id, c, rng, codec);",
];
const JAVA: [&str; 2] = [
    "Config c = new Config();",
    "Hazelcast.newHazelcastInstance(c);",
];

#[test]
#[rustfmt::skip]
fn a_mention_that_is_not_understood_is_a_doubt_in_programs_and_fragments() {
    for (system, statements, forms) in [
        ("memberlist", GO, &[
            "tune(c)", "tune(1, &c)", "opts[i](c)", "withEnv(\"PROD\")(c)", "o := Options{Gossip: c}", "all := []*C{c}", "out <- c",
            "same := c", "s.conf = c", "all[0] = c", "*c = load()", "if wan { c = load() }", "go func() { tune(c) }()", "c.Tune()",
            "quote := '\"'; tune(c)", "log.Print(tune(c))",
        ][..]),
        ("foca (LAN)", RUST, &[
            "tune(&mut c);", "tune::<Prod>(&mut c);", "let r = &mut c;", "tune!(c);", "(self.tune)(&mut c);", "c.tune();", "c = tune(c);",
            "let o = Options { c };",
        ]),
        ("Hazelcast", JAVA, &[
            "overrides.forEach(c::setProperty);", "new Tuner(c).run();", "c.setProperties(given);", "c.setProperty(name, value);",
            "c.getProperties().putAll(given);", "load(c.getProperties());",
        ]),
    ] {
        for form in forms {
            assert_lines(system, statements, &[(2, &format!("NEW\n{form}\nSTART")), (2, &format!("NEW\n{form}"))]);
        }
    }
}

#[test]
#[rustfmt::skip]
fn values_in_go_belong_to_the_object_that_the_library_gets() {
    assert_lines("memberlist", GO, &[
        (0, "NEW\nc.SuspicionMult, c.GossipNodes = 9, 4\nif c != nil { c.Name = name }\nlog.Printf(\"c %v\", c)\nSTART\nuse(c.Name)"),
        (0, "func a(c int) { use(c) }\nfunc b() {\nNEW\nc.SuspicionMult = 9\nSTART\n}\nfunc d() { c := load(); use(c) }"),
        (0, "func mine() *memberlist.Config {\nNEW\nc.SuspicionMult = 9\nreturn c\n}\nfunc main() { memberlist.Create(mine()) }"),
        (0, "func mine() *memberlist.Config {\nNEW\nc.SuspicionMult = 9\nreturn c\n}"),
        (0, "func tune(c *memberlist.Config) {\nc.SuspicionMult = 9\n}"),
        (0, "s.conf.SuspicionMult = 9\ns.conf.GossipNodes = 4"),
        (2, "s.conf.SuspicionMult = 9\ntune(s.conf)"),
        (0, "import ml \"github.com/hashicorp/memberlist\"\nc := ml.DefaultLANConfig()\nml.Create(c)"),
        (2, "NEW\nspare := memberlist.DefaultLANConfig()\nspare.SuspicionMult = 9\nSTART"),
        (2, "NEW\nspare := memberlist.DefaultLANConfig()\nspare.SuspicionMult = 9"),
        (2, "a.ProbeInterval = time.Second\nb.SuspicionMult = 9"),
        (2, "func unused(c *memberlist.Config) {\nc.SuspicionMult = 9\n}\nfunc main() {\nNEW\nSTART\n}"),
        (2, "NEW\nunused := func() { c.SuspicionMult = 9 }\nSTART"),
        (2, "NEW\no := Options{SuspicionMult: 9}\nSTART"),
        (1, "NEW\nc.SuspicionMult = 9\nc = memberlist.DefaultLANConfig()\nSTART"),
        (3, "NEW\nSTART\nc.SuspicionMult = 9"),
        (3, "NEW\nSTART\nmemberlist.Create(other)"),
        (2, "func start(c *memberlist.Config) {\nSTART\n}"),
        (3, "func mine() *memberlist.Config {\nNEW\nreturn c\n}\nfunc main() { tune(mine()) }"),
        (6, "func mine() *memberlist.Config {\nif wan { return load() }\nNEW\nreturn c\n}\nfunc main() { memberlist.Create(mine()) }"),
    ]);

    let statements = ["p := pubsub.DefaultGossipSubParams()\np.D = 8", "ps, err := pubsub.NewGossipSub(ctx, h, o...)"];
    assert_lines("gossipsub (Go)", statements, &[
        (0, "NEW\no := []pubsub.Option{\npubsub.WithGossipSubParams(p),\n}\nif x { o = append(o, pubsub.WithNoAuthor()) }\nSTART"),
        (0, "NEW\nvar o []pubsub.Option\no = append(o, pubsub.WithGossipSubParams(p), pubsub.WithFloodPublish(true))\nSTART"),
        (0, "func init() {\npubsub.GossipSubD = 8\n}\nfunc main() { pubsub.NewGossipSub(ctx, h) }"),
        (2, "func unused() {\npubsub.GossipSubD = 8\n}\nfunc main() { pubsub.NewGossipSub(ctx, h) }"),
        (1, "pubsub.NewGossipSub(ctx, h, given.GossipSubOptions...)"),
        (2, "NEW\npubsub.NewGossipSub(ctx, h)"),
        (2, "NEW\nvar o []pubsub.Option\nif x { o = append(o, pubsub.WithGossipSubParams(p)) }\nSTART"),
        (4, "NEW\no := []pubsub.Option{pubsub.WithGossipSubParams(p)}\no = append(o, more...)\nSTART"),
    ]);
}

#[test]
#[rustfmt::skip]
fn values_in_rust_belong_to_the_object_that_the_library_gets() {
    assert_lines("foca (LAN)", RUST, &[
        (0, "NEW\nshow(&c);\nprintln!(\"{:?}\", c);\nlet d: Config = c.clone();\nFoca::new(id, d, rng, codec);"),
        (0, "let c = {\nNEW\nc.probe_period = Duration::from_secs(2);\nc\n};\nSTART"),
        (0, "fn mine() -> Config {\nNEW\nc.probe_period = Duration::from_secs(2);\nc\n}"),
        (0, "let c = Config { probe_period: Duration::from_secs(2), ..Config::new_lan(size) };\nSTART"),
        (2, "NEW\nlet mut spare = c.clone();\nspare.probe_period = Duration::from_secs(2);\nSTART"),
        (2, "NEW\nlet spare = foca::Config::new_lan(NonZeroU32::new(1000).unwrap());\nSTART"),
        (3, "NEW\nSTART\nfoca.set_config(load());"),
        (1, "let c = if lan { Config::new_lan(size) } else { load() };"),
    ]);

    let statements = ["let mut b = gossipsub::ConfigBuilder::default()", "gossipsub::Behaviour::new(signed(key), c)?;"];
    assert_lines("gossipsub (Rust)", statements, &[
        (0, "NEW;\nb.mesh_n(8);\nlet c = b\n.mesh_n_high(14)\n.build()\n.map_err(|e| wrap(e))?;\nSTART\nkad::Behaviour::new(id, store);"),
        (0, "NEW;\nlet c = b.mesh_n(8).build()?;"),
        (0, "NEW;\nlet c = b.build()?;\nBehaviour::new(key, c);"),
        (1, "NEW.mesh_n(8);\nlet c = gossipsub::Config::default();\nSTART"),
        (3, "NEW;\nlet c = b.build()?;\nb.mesh_n(8);\nSTART"),
    ]);
    assert_lines("iroh", ["let m = HyparviewConfig { active_view_capacity: 9, ..Default::default() };", "Gossip::builder()"], &[
        (0, "NEW\nlet gossip = START.membership_config(m).spawn(endpoint);\nrun(gossip);"),
        (1, "NEW\nlet gossip = START.spawn(endpoint);"),
    ]);
}

#[test]
#[rustfmt::skip]
fn values_in_java_and_javascript_belong_to_the_object_that_the_library_gets() {
    assert_lines("Hazelcast", ["setProperty(\"hazelcast.max.no.heartbeat.seconds\", \"90\");", JAVA[1]], &[
        (0, "final Config c = new Config().setClusterName(name);\nuse(c.getNetworkConfig());\nc.NEW\nSTART\nSTART"),
        (0, "System.NEW\nHazelcast.newHazelcastInstance();"),
        (2, "Config c = new Config();\nc.NEW\nHazelcast.newHazelcastInstance();"),
        (3, "Config c = new Config();\nConfig spare = new Config();\nspare.NEW\nSTART"),
        (3, "Config c = new Config();\nif (slow)\nc.NEW\nSTART"),
    ]);
    assert_lines("gossipsub (JS)", ["const o = { D: 8 }", ""], &[
        (0, "NEW\no.Dhi = 14\ngossipsub({ emitSelf, ...o })"),
        (1, "NEW\ngossipsub()"),
        (2, "NEW\no[name] = value\ngossipsub(o)"),
        (2, "NEW\ngossipsub(o ?? given)"),
        (2, "gossipsub({ D: 8 })\ngossipsub({})"),
    ]);
}

#[test]
#[rustfmt::skip]
fn a_pasted_helper_is_understood_only_if_it_certainly_sets_constants() {
    let helper = |body: &str, calls: &str| {
        format!("const wait = 9\nfunc tune(p *memberlist.Config) {{ {body} }}\nfunc main() {{\nNEW\n{calls}\n}}")
    };
    let sets = "p.SuspicionMult = wait; p.ProbeInterval = 2 * time.Second";
    let calls = "tune(c)\nSTART";
    assert_lines("memberlist", GO, &[(0, &helper(sets, calls))]);
    assert_lines("foca (LAN)", RUST, &[
        (0, "fn tune(p: &mut Config) { p.probe_period = Duration::from_secs(2); }\nNEW\ntune(&mut c);\nSTART"),
    ]);

    for code in [
        helper(sets, "if slow { tune(c) }\nSTART"), helper(sets, "START\ntune(c)"), helper(sets, "defer tune(c)\nSTART"),
        helper(sets, "go tune(c)\nSTART"), helper(sets, "tune(c)\ntune(other)\nSTART"), helper(sets, "other.tune(c)\nSTART"),
        helper("p.Name = name", calls), helper("p.SuspicionMult = 9; more(p)", calls), helper("if slow { p.Name = \"a\" }", calls),
        helper(sets, calls).replace("p *", "p "),
    ] {
        let code = code.replace("NEW", GO[0]).replace("START", GO[1]);
        assert!(!read(&code, "memberlist").doubts().is_empty(), "{code}");
    }
}

#[test]
#[rustfmt::skip]
fn a_bare_block_and_the_fields_of_a_queue_change_nothing() {
    assert_lines("memberlist", GO, &[
        (0, "NEW\n{\nc.SuspicionMult = 9\n}\nSTART"),
        (0, "NEW\nSTART\nq := &memberlist.TransmitLimitedQueue{\nRetransmitMult: 2,\n}"),
        (0, "NEW\nSTART\nq := &memberlist.TransmitLimitedQueue{RetransmitMult: c.RetransmitMult}"),
        (3, "NEW\nSTART\no := &Options{RetransmitMult: 2}"),
    ]);
    assert_lines("foca (LAN)", RUST, &[
        (0, "NEW\n{\nc.probe_period = Duration::from_secs(2);\n}\nSTART"),
        (4, "NEW\n{\nlet mut c = c.clone();\nc.probe_period = Duration::from_secs(2);\n}\nSTART"),
    ]);
}

#[test]
fn any_text_can_be_followed() {
    let parts = "(|)|é=|'é|a=a\n|func a(|gossipsub(|\"\\|Config{..|a.|.a(|(return |&|c = new Config().|Foca::new(a,a);a=a.b();";
    let systems = SYSTEMS
        .iter()
        .filter(|it| ["foca", "Hazelcast", "gossipsub (JS)"].contains(&it.name));
    for system in systems {
        for code in parts
            .split('|')
            .flat_map(|part| [part.to_owned(), part.repeat(500)])
        {
            let (unclear, _) = system
                .info
                .handover
                .follow(&code, &[], system.name == "foca");
            assert!(
                unclear.iter().all(|OtherCode { line, .. }| *line > 0),
                "{code}"
            );
        }
    }
}
