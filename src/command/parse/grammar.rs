//! The table of commands: usage, meaning, example and parser of each.

use std::fmt::Write as _;

use super::reader::{Read, Reader};
use crate::base::rng::Seed;
use crate::command::placeholders::PLACEHOLDERS;
use crate::command::{Command, NodeFault, Statement};
use crate::network::LinkSetting;
use crate::network::topology::Topology;
use crate::protocol;
use crate::protocol::settings::{GOSSIP, SETTINGS};

/// One command of the language.
#[derive(Clone, Copy, Debug)]
pub(crate) struct CommandForm {
    /// The word it begins with.
    pub verb: &'static str,
    /// The usage: capitals are placeholders, brackets mark optional parts, a bar separates alternatives.
    pub usage: &'static str,
    /// Its effect.
    pub meaning: &'static str,
    /// An example that works in a room with the nodes it names.
    pub example: &'static str,
    /// The parser for the words after the verb; `None` if the row above has it.
    pub(super) read: Option<Reading>,
}

type Reading = fn(&mut Reader<'_>) -> Read<Statement>;

type Text = &'static str;

const fn form(verb: Text, read: Reading, usage: Text, meaning: Text, example: Text) -> CommandForm {
    CommandForm {
        read: Some(read),
        ..more(verb, usage, meaning, example)
    }
}

/// Another form of the command above it, whose parser reads both.
const fn more(verb: Text, usage: Text, meaning: Text, example: Text) -> CommandForm {
    CommandForm {
        verb,
        usage,
        meaning,
        example,
        read: None,
    }
}

fn done(command: Command) -> Read<Statement> {
    Ok(Statement::Do(command))
}

/// All commands, the most common ones first.
#[rustfmt::skip]
pub(crate) const GRAMMAR: &[CommandForm] = &[
    form("new", |r| done(r.new_node()?), "new NAME[:PORT] [book \"TITLE\"] [join NODE]", "creates a node, which can join the room through another one", "new jimmy:81 book \"gatsby\" join 8001"),
    more("new", "new COUNT [join NODE]", "creates several nodes, linked by the topology, or each joining through one node", "new 12"),
    form("kill", |r| done(Command::Kill(r.target("kill")?)), "kill WHOM", "crashes a node; messages to it are lost", "kill grace"),
    form("restart", |r| done(Command::Restart { target: r.target("restart")?, memory: r.memory() }), "restart WHOM [blank | amnesia]", "restarts a killed node: with its books, without them (blank), or without even its version counter (amnesia)", "restart grace blank"),
    form("stop", |r| done(Command::Kill(r.all()?)), "stop", "kills every node", "stop"),
    form("remove", |r| done(Command::Remove(r.target("remove")?)), "remove WHOM", "removes a node for good; \
        its name and port are free again, and messages to it are lost", "remove grace"),
    form("freeze", |r| done(Command::Freeze(r.target_or_all()?)), "freeze [WHOM]", "pauses a node, or all nodes; messages to it wait", "freeze grace"),
    form("thaw", |r| done(Command::Thaw(r.target_or_all()?)), "thaw [WHOM]", "lets a frozen node continue, or all frozen nodes", "thaw"),
    form("book", |r| done(Command::Book { target: r.target("book")?, title: r.title()? }), "book WHOM \"TITLE\"", "gives a node a new favourite book, with the next version number", "book ada \"Emma\""),
    form("delete", |r| done(Command::Delete(r.target("delete")?)), "delete WHOM", "deletes a node's favourite; \
        from then on the node spreads a death certificate", "delete ada"),
    form("gossip", |r| done(r.gossip()?), "gossip WHOM", "gives a node one round, now; after set gossip off, this plays a protocol by hand", "gossip ada"),
    form("send", |r| done(Command::Send { target: r.target("send")?, message: r.message()? }), "send WHOM {JSON}", "delivers a message to a node exactly as written", "send ada {\"uuid\": \"a1\", \"address\": \"196.18.1.0\", \"port\": \"80\", \"ttl\": 4, \"payload\": \"gatsby\"}"),
    form("join", |r| done(Command::Join { node: r.nodes("the newcomer")?, introducer: r.node("the node it asks")? }), "join NODE INTRODUCER", "makes a node ask another one for peers", "join jimmy 8001"),
    form("link", |r| done(Command::Link(r.node("a node")?, r.other_nodes()?)), "link NODE NODE", "makes two nodes peers of each other", "link ada tod"),
    form("unlink", |r| done(Command::Unlink(r.node("a node")?, r.other_nodes()?)), "unlink NODE NODE", "makes two nodes forget each other as peers", "unlink ada tod"),
    form("partition", |r| done(Command::Partition(r.groups()?)), "partition NODES | NODES", "splits the room into \
        groups that cannot talk to each other; any remaining nodes form another \
        group", "partition ada,tod | grace,alan"),
    form("cut", |r| done(Command::Cut(r.link()?)), "cut NODE -> NODE | NODE <-> NODE", "cuts a link in one direction or both", "cut ada -> tod"),
    form("isolate", |r| done(Command::Isolate(r.nodes("whom to cut off")?)), "isolate NODE", "cuts a node off from all \
        others, in both directions, including future nodes", "isolate grace"),
    form("heal", |r| done(Command::Heal(r.optional_link()?)), "heal [NODE -> NODE | NODE <-> NODE]", "repairs all partitions, cuts and isolations, or one cut", "heal"),
    form("loss", |r| done(r.setting_of_links(LinkSetting::Loss, Reader::loss)?), "loss SHARE | burst SHARE LENGTH | default [WHERE]", "sets the share of messages lost: independently, or in bursts of a mean length", "loss burst 10% 5"),
    form("duplicate", |r| done(r.setting_of_links(LinkSetting::Duplicate, Reader::share)?), "duplicate SHARE | default [WHERE]", "sets the share of messages that are duplicated", "duplicate 2%"),
    form("latency", |r| done(r.setting_of_links(LinkSetting::Latency, Reader::latency)?), "latency TIME | uniform TIME..TIME | default [WHERE]", "sets the time that messages take", "latency uniform 20ms..200ms"),
    more("latency", "latency normal MEAN SD | exponential MEAN | lognormal MEDIAN P99 \
        [WHERE]", "draws the latency from a distribution", "latency lognormal 50ms 400ms"),
    more("latency", "latency empirical SHARE:TIME SHARE:TIME … [WHERE]", "draws the latency from a table of quantiles, \
        with linear interpolation", "latency empirical 0%:5ms 50%:20ms 90%:60ms 100%:400ms"),
    more("latency", "latency regions [WHERE]", "places nodes in the 19 largest cities of the world in proportion to \
        their population, with latencies by distance", "latency regions"),
    more("latency", "latency cities [WHERE]", "uses latencies measured between ten cities; nodes are placed in turn, \
        or with place", "latency cities"),
    form("place", |r| done(Command::Place { target: r.target("place")?, city: r.city()? }), "place WHOM CITY", "places \
        a node in a city: Dallas, Toronto, Washington, Frankfurt, London, Madrid, Osaka, Sydney, Tokyo or \
        SaoPaulo", "place ada London"),
    form("bandwidth", |r| done(r.setting_of_links(LinkSetting::Bandwidth, Reader::bandwidth)?), "bandwidth BYTES/s [queue COUNT] | off | default [WHERE]", "sets the bandwidth of links, and the length of their queues; further messages are dropped", "bandwidth 64kB/s queue 10"),
    form("order", |r| done(r.setting_of_links(LinkSetting::Order, Reader::order)?), "order kept | free | default [WHERE]", "sets whether a message can overtake earlier ones on its link", "order kept"),
    form("hold", |r| done(Command::Hold(r.link()?)), "hold NODE -> NODE | NODE <-> NODE", "stops the messages on a link", "hold ada -> tod"),
    form("release", |r| done(Command::Release(r.link()?)), "release NODE -> NODE | NODE <-> NODE", "lets held messages continue", "release ada -> tod"),
    form("message", |r| done(r.message_command()?), "message NUMBER drop | deliver | duplicate | hold | release | swap", "drops a message in flight, delivers it now, duplicates it, holds it, releases it, or swaps it with the next one on its link", "message 17 drop"),
    more("message", "message NUMBER delay TIME | to NODE | edit {JSON} | flip", "delays a message in flight, redirects \
        it, edits it, or flips a bit of its version", "message 17 delay 500ms"),
    more("message", "message NUMBER[..NUMBER] of NODE -> NODE drop | duplicate | delay TIME", "loses, duplicates or \
        delays certain messages of a link when they are sent; they are counted on that link, \
        from 1", "message 20 of ada -> tod drop"),
    form("slow", |r| done(Command::Fault(r.target("slow down")?, r.pace()?)), "slow WHOM TIME | off", "makes a node need this time for each message, one after the other", "slow grace 300ms"),
    form("drift", |r| done(Command::Fault(r.target("give a wrong clock")?, r.drift()?)), "drift WHOM SHARE", "makes a node's clock run slow (+) or fast (-)", "drift grace +10%"),
    form("clock", |r| done(Command::Clock { target: r.target("set the clock of")?, ahead: r.span()? }), "clock WHOM TIME", "sets a node's clock ahead; with heartbeat and phi, other nodes then seem to have been silent for longer", "clock grace 30s"),
    form("lie", |r| done(Command::Fault(r.target("make a liar")?, r.lie()?)), "lie WHOM version | origin | ttl", "makes a node lie about the version of other news, the origin of its own, or the TTL", "lie grace version"),
    form("honest", |r| done(Command::Fault(r.target("make honest")?, NodeFault::Lie(None))), "honest WHOM", "makes a node tell the truth again", "honest grace"),
    form("every", |r| done(Command::Nemesis(r.every()?)), "every TIME [for TIME] COMMAND", "repeats a fault from now on, and undoes it after a while each time", "every 10s for 3s partition ada,tod | grace,alan"),
    form("flap", |r| done(Command::Nemesis(r.flap()?)), "flap NODE [-> NODE | <-> NODE] up TIME down TIME", "makes a node's connection, or one link, fail and recover repeatedly", "flap grace up 4s down 1s"),
    form("churn", |r| done(Command::Nemesis(r.churn()?)), "churn RATE down TIME", "crashes random nodes, and restarts them after a while", "churn 6/min down 5s"),
    form("poison", |r| done(Command::Nemesis(r.poison()?)), "poison \"TITLE\" [TIME]", "freezes each node that learns \
        of a book, after this delay, until calm", "poison \"Dune\" 50ms"),
    form("calm", |r| done(Command::Nemesis(r.calm()?)), "calm [NUMBER]", "ends all schedules, or one, and undoes their current faults", "calm"),
    form("protocol", |r| done(Command::Protocol(r.protocols()?)), "protocol NAME [WORDS] [over MEMBERS]", "chooses the protocols of all nodes: for news, and for membership", "protocol flooding over everyone"),
    form("script", |r| done(r.script()?), "script NAME \"TEXT\"", "lets all nodes run a protocol that you wrote; \
        in a file, its lines can stand between two lines of \
        ```", "script mine \"fn on_timer() { print(this.peers); }\""),
    form("request", |r| done(r.request()?), "request WHOM [NUMBER]", "gives a node a request, which its script takes in on_request; \
        without a number, the room picks one", "request ada 7"),
    form("requests", |r| done(Command::Nemesis(r.requests()?)), "requests RATE [for TIME]", "gives requests to random nodes, \
        at even intervals", "requests 50/s for 10s"),
    form("set", |r| if r.is_command_next() { r.without_set() } else { done(Command::Set(r.setting()?)) }, "set NAME VALUE", SETS, "set gossip 2s"),
    form("run", |r| Ok(Statement::Run(r.until()?)), "run TIME | COUNT rounds | to TIME", "lets simulated time pass at full speed", "run 5s"),
    more("run", "run until converged | loss | NODE knows NODE | NODE knows \"TITLE\"", "lets simulated time pass at full speed until a condition holds", "run until ada knows grace"),
    form("sweep", |r| Ok(Statement::Sweep(r.sweep()?)), "sweep NAME VALUE, VALUE … | FROM..TO [by STEP] [, NAME …] [, seeds COUNT]", "runs this room with all combinations of settings, each with several seeds, and compares the results; n is the number of nodes", "sweep loss 0%..50% by 10%, ttl 2..8 by 2, seeds 20"),
    form("at", |r| { r.next -= 1; r.trouble("one at is enough") }, "at TIME COMMAND", "plans a command for a later time; Undo removes it", "at 5s kill grace"),
    form("seed", |r| Ok(Statement::Seed(Seed(r.number("the seed, a whole number", 0, u64::MAX)?))), "seed NUMBER", "sets the seed of a file's random draws; allowed only in its first line", "seed 42"),
    form("help", |r| Ok(Statement::Help(r.help()?)), "help [COMMAND]",
        "explains the commands, one of them, a setting or a protocol", "help new"),
];

/// Words from other tools, with the command that does the same here.
#[rustfmt::skip]
pub(in crate::command) const ELSEWHERE: &[(&[&str], &str)] = &[
    (&["ls", "ps", "dir", "list", "nodes", "who", "top", "show", "status", "info", "print", "cat", "log"], "the room \
        shows all nodes, and the log all events; try help for the commands"),
    (&["exit", "quit", "q", "bye", "logout", ":q", "close"], "there is nothing to leave; stop kills every node"),
    (&["open", "import", "load", "include"], "to open a graph on the page, drop its file there; \
        in the terminal, write open FILE on a line of its own in a scenario; a lesson or an exercise needs new and link instead"),
    (&["clear", "cls", "reset", "init"], "there is nothing to clear; stop kills every node, and Start afresh on the page begins again"),
    (&["undo", "redo"], "use the buttons beside the command bar, or Ctrl+Z"),
    (&["play", "pause", "step", "continue", "next", "tick", "wait", "go"], "use Play, or run: run 5s"),
    (&["add", "create", "node", "spawn", "start", "launch", "make", "up"], "new does that: new jimmy:81, or new 12"),
    (&["rm", "del", "leave"], "remove does that: remove WHOM"),
    (&["crash", "terminate", "shutdown", "halt", "destroy", "down", "killall", "pkill"], "kill does that: kill WHOM"),
    (&["revive", "reboot", "wake", "boot"], "restart does that: restart WHOM [blank | amnesia]"),
    (&["suspend", "sleep"], "freeze does that: freeze [WHOM]"),
    (&["unfreeze", "unpause", "resume"], "thaw does that: thaw [WHOM]"),
    (&["connect", "peer", "peers", "edge"], "link does that: link NODE NODE"),
    (&["disconnect"], "unlink does that: unlink NODE NODE; cut NODE -> NODE keeps them as peers"),
    (&["say", "tell", "post", "publish", "broadcast", "curl", "wget", "http", "httpie", "invoke-restmethod", "invoke-webrequest", "fetch(", "requests.post(", "inject", "echo", "ping", "nc", "telnet"], "send does that: send WHOM {JSON}"),
    (&["in", "after", "when"], "at does that: at 5s kill ada"),
    (&["//", "--", "/*", "rem", ";;"], "a comment begins with #"),
    (&["split", "divide", "separate"], "partition does that: partition NODES | NODES"),
    (&["repair", "fix", "mend", "join-all", "merge"], "heal does that: heal"),
    (&["delay", "lag", "rtt"], "latency does that: latency 100ms"),
    (&["drop", "packetloss", "lose"], "loss does that: loss 10%"),
    (&["ttl", "topology", "cache"], "set does that: set NAME VALUE"),
    (&["favourite", "favorite", "read", "pick"], "book does that: book WHOM \"TITLE\""),
];

/// The actions on a message in flight.
#[rustfmt::skip]
pub(super) const MESSAGE_ACTIONS: [&str; 10] = [
    "drop", "deliver", "duplicate", "hold", "release", "swap", "delay", "to", "edit", "flip",
];

/// The setting that is not in the table of settings.
pub(in crate::command) const TOPOLOGY: &str = "topology";

/// Returns the settings of the whole room: name, values, meaning.
pub(crate) fn settings() -> impl Iterator<Item = (&'static str, String, String)> {
    let settings = SETTINGS.iter().map(|setting| {
        let usual = setting.write(setting.usual);
        let mut meaning = format!("{}; default: {usual}", setting.what);
        if setting.name == GOSSIP.info().name {
            let protocol_rounds: Vec<String> = protocol::own_rounds().collect();
            meaning += &format!(" ({})", protocol_rounds.join(", "));
        }
        (setting.name, setting.values.said(), meaning)
    });
    let usual = Topology::default();
    let meaning = format!("links among nodes that are created together; default: {usual}");
    settings.chain([(TOPOLOGY, Topology::FORMS.to_owned(), meaning)])
}

/// Returns the names of the settings of the whole room.
pub(in crate::command) fn setting_names() -> impl Iterator<Item = &'static str> {
    SETTINGS
        .iter()
        .map(|setting| setting.name)
        .chain([TOPOLOGY])
}

/// "changes a setting: ttl, gossip, … or topology", put together as the program is compiled.
const SETS: &str = {
    const TEXT: ([u8; 500], usize) = {
        let mut text = append(([0; 500], 0), "changes a setting: ");
        let mut row = 0;
        while row < SETTINGS.len() {
            text = append(text, SETTINGS[row].name);
            row += 1;
            text = append(text, if row < SETTINGS.len() { ", " } else { " or " });
        }
        append(text, TOPOLOGY)
    };
    match std::str::from_utf8(TEXT.0.split_at(TEXT.1).0) {
        Ok(text) => text,
        Err(_) => panic!("names are text"),
    }
};

/// Writes `more` after the bytes that are written.
const fn append((mut text, written): ([u8; 500], usize), more: &str) -> ([u8; 500], usize) {
    let mut at = 0;
    while at < more.len() {
        text[written + at] = more.as_bytes()[at];
        at += 1;
    }
    (text, written + at)
}

/// The settings of links: the verb, and its default, bounds and effect.
#[rustfmt::skip]
pub(crate) const LINK_SETTINGS: &[(&str, &str)] = &[
    ("loss", "The share of messages that are lost at random: 0% to 100%, in bursts of 2 to 1000 messages; default: 0%. \
        Flooding hardly notices a small loss, because most news arrives on several paths."),
    ("duplicate", "The share of messages that are duplicated: 0% to 100%; default: 0%. Duplicates only cost traffic, \
        as long as nodes remember the messages they have seen."),
    ("latency", "The time that messages take: 0ms to 1h; default: 100ms. With 0ms everything happens at one instant; \
        far above the gossip period, news is old when it arrives."),
    ("bandwidth", "The bandwidth of a link: 1B/s to 1GB/s, with a queue of 0 to 10000 messages, by default 100; \
        default: unlimited. If it is too low, messages are late or dropped. A long queue drops little and makes \
        everything late."),
    ("order", "Whether messages keep their order; default: free, as in UDP. If it is kept, as in TCP, a slow message \
        delays all messages after it."),
];

/// Explains the whole language, or one command of it; `None` if there is no such command.
#[cfg_attr(target_arch = "wasm32", allow(dead_code, reason = "for the terminal"))]
pub(crate) fn help(verb: Option<&str>) -> Option<String> {
    let mut text = String::new();
    let forms = GRAMMAR
        .iter()
        .filter(|form| verb.is_none_or(|v| v == form.verb));
    for form in forms {
        let _ = writeln!(text, "{}\n    {}", form.usage, form.meaning);
        if verb.is_some() {
            let _ = writeln!(text, "    example: {}", form.example);
        }
    }
    if text.is_empty() {
        return help_on_protocol(verb?).or_else(|| help_on_setting(verb?));
    }
    let explained = LINK_SETTINGS.iter().filter(|(v, _)| verb == Some(*v));
    for (_, explanation) in explained {
        let _ = writeln!(text, "{explanation}");
    }
    if verb.is_none_or(|v| v == "set") {
        for (name, values, meaning) in settings() {
            let _ = writeln!(text, "set {name} ({values})\n    {meaning}");
        }
    }
    if verb == Some("protocol") {
        for ((usage, is), entry) in protocol::forms().zip(protocol::guide::entries()) {
            let _ = writeln!(text, "{usage}\n    {is}");
            for rule in entry.guide.numbered_rules() {
                let _ = writeln!(text, "    {rule}");
            }
        }
    }
    if verb.is_none() {
        for (word, meaning) in PLACEHOLDERS {
            let _ = writeln!(text, "{word} is {meaning}.");
        }
        text.push_str("A leading \"watercooler\" is optional. # starts a comment.\n");
    }
    Some(text)
}

/// Explains a built-in protocol: its rules and its options.
fn help_on_protocol(name: &str) -> Option<String> {
    let mut all = protocol::forms().zip(protocol::guide::entries());
    let ((usage, is), entry) = all.find(|(_, entry)| entry.about.name == name)?;

    let mut text = format!("{usage}\n    {is}\n");
    for rule in entry.guide.numbered_rules() {
        let _ = writeln!(text, "    {rule}");
    }
    for option in entry.about.options {
        let _ = writeln!(text, "{}\n    {}", option.choices(), option.is);
    }
    Some(text)
}

fn help_on_setting(name: &str) -> Option<String> {
    let (_, values, meaning) = settings().find(|(other, ..)| *other == name)?;
    let mut text = format!("set {name} ({values})\n    {meaning}\n");
    if let Some(setting) = SETTINGS.iter().find(|setting| setting.name == name) {
        let _ = writeln!(text, "    {}", setting.extremes);
    }
    Some(text)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::command::parse;

    #[test]
    fn each_setting_has_its_help() {
        for name in setting_names() {
            assert!(parse(&format!("help {name}")).is_ok(), "{name}");
            assert!(help(Some(name)).is_some(), "{name}");
        }
    }

    #[test]
    fn each_protocol_has_its_help() {
        for entry in protocol::guide::entries() {
            let name = entry.about.name;
            assert!(parse(&format!("help {name}")).is_ok(), "{name}");
            assert!(
                help(Some(name)).is_some_and(|text| text.contains(entry.about.is)),
                "{name}"
            );
        }
        assert!(help(Some("memberlist")).unwrap().contains("\nfanout"));
    }

    #[test]
    fn every_example_is_a_command_and_begins_with_its_verb() {
        for form in GRAMMAR {
            let read = parse(form.example).unwrap_or_else(|e| panic!("{}: {e}", form.example));
            assert!(read.is_some(), "{} is empty", form.example);
            assert!(form.example.starts_with(form.verb), "{}", form.example);
            assert!(form.usage.starts_with(form.verb), "{}", form.usage);
        }
    }

    #[test]
    fn help_knows_every_command_and_no_other() {
        let all = help(None).expect("the whole language");
        assert!(GRAMMAR.iter().all(|form| all.contains(form.usage)), "{all}");
        assert_eq!(
            help(Some("kill")).as_deref(),
            Some(
                "kill WHOM\n    crashes a node; messages to it are lost\n    example: kill grace\n"
            )
        );
        assert_eq!(help(Some("destroy")), None);
    }
}
