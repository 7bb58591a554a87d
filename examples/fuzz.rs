//! A fuzzer for links, recordings, scenario files and graphs: mutates the valid examples of `tests/data/corpus` with a seeded generator and
//! opens the results.
//!
//! `make fuzz SECONDS=60` runs it for a minute. It prints a failing input in hexadecimal; `--try KIND HEX` reproduces the failure.

use std::fmt::Write as _;
use std::process::ExitCode;
use std::sync::Mutex;
use std::time::{Duration, Instant};

use serde_json::{Value, json};

use checks::{Kind, corpus, sealed, tried, unsealed};

use watercooler::base::rng::{Purpose, Seed, Stream};

#[path = "../tests/native/simulation/hostile/checks.rs"]
mod checks;

const USAGE: &str = "usage: fuzz [--seconds N] [--inputs N] [--seed N], or fuzz --try links|recordings|scenarios|graphs|protocols HEX";
/// The default number of inputs.
const INPUTS: u64 = 20_000;
/// The maximum size of an input in bytes.
const BYTES_MAX: usize = 4_000;

/// Tokens with a meaning in one of the formats.
#[rustfmt::skip]
const WORDS: &[&str] = &[
    "at 0s ", "at 1s#0 ", "0s ", "1s#1 ", "\n", "#", "\"", "\\", "{", "}", "[", "]", ":", ",", "|", "->", "..", ".", "-",
    "new 7", "new ada:81 book \"Dune\" join 8001", "kill ", "restart ", " blank", "stop", "freeze", "thaw", "book all ", "send all ",
    "{\"uuid\":\"r\",\"address\":\"127.0.0.1\",\"port\":\"8001\",\"version\":9007199254740991,\"ttl\":3,\"payload\":\"p\"}",
    "join ", "link ", "unlink ", "loss 100%", "loss 0%", "latency 0s", "latency 1h", "latency uniform 0s..1us", "set gossip off",
    "set gossip 1ms", "set repick 1ms", "set cache 1", "set peers 0", "set peers 1000", "set ttl 255", "set topology complete",
    "set topology random 20", "run 2400h", "run to ", "run until converged", "run until loss", "run until 8001 knows 8002",
    "run until ada knows \"Dune\"", "run 1000000 rounds", "partition a | b", "heal", "protocol push", "message 1 drop", "seed ",
    "all", "ada", "8001", "65535", "0", "1", "-1", "18446744073709551615", "2400h", "1us", "99%", "☕", "\u{feff}", "\u{0}", "\\u0000",
    "every 10ms for 1ms ", "every 1s ", " for ", "flap ada up 1ms down 9ms", "churn 1000/s down 1ms", "calm", "slow all 1us", "slow all 1h",
    "drift all -90%", "drift all +1000%", "lie all version", "lie all origin", "lie all ttl", "honest all", "partition 8001 | 8002",
    "graph {", "digraph {", "subgraph ", " -- ", "<graphml>", "<graph>", "<node id='a'/>", "<edge source='a' target='a'/>", "/*", "<", ">", ";",
    "first-rumor", "fifty-people", "empty-room", "w1.", "w2.",
    "loop { }", "loop { this.a = [this.a]; }", "loop { this.a = #{ a: this.a }; }", "let s = \"ab\"; loop { s += s; }", "let a = [1]; loop { a += a; }",
    "this.on_timer();", "this = ();", "this.books = this;", "this.books = [];", "this.peers = \"x\";", "this.seen = 7;", "return;", "throw \"\";",
    "fn on_message(m, from) { }", "fn send(peer, m) { }", "fn on_wake(what) { wake(0, what); }", "wake(1, 1);", "send(this.peers[0], this);",
    "print(this);", "0x7fffffffffffffff", "-9223372036854775808", "[[[[[[[[", "#{", "`${", "'\\u{1F600}'", "1_0", "while true { }", "for i in 0..9999999999 { }",
    "random_peers(-1)", "new_id()", "new_id", "Fn(\"loop\")", ".call()", "switch m { _ => 1 }", "do { } until false;", "&&", "??", "%", "**", "<<",
];

/// The current input, for the report of a failure.
static TRYING: Mutex<(Kind, Vec<u8>)> = Mutex::new((Kind::Links, Vec::new()));

/// A sequence of random draws.
struct Draws {
    stream: Stream,
    drawn: u64,
}

impl Draws {
    fn below(&mut self, bound: usize) -> usize {
        self.drawn += 1;
        let bound = u32::try_from(bound.max(1)).unwrap_or(u32::MAX);
        self.stream.draw(self.drawn).below(bound) as usize
    }
}

fn main() -> ExitCode {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    // Printed in the hook, because a panic may end the program at once.
    std::panic::set_hook(Box::new(|panic| {
        let why = panic.to_string();
        std::process::exit(i32::from(broken(&why)));
    }));
    match options(&arguments) {
        Ok(Task::Search(options)) => search(&options),
        Ok(Task::Try(kind, input)) => match try_one(kind, &input) {
            Ok(true) => said("accepted"),
            Ok(false) => said("refused"),
            Err(why) => ExitCode::from(broken(&why)),
        },
        Err(sentence) => {
            eprintln!("fuzz: {sentence}");
            ExitCode::from(2)
        }
    }
}

fn said(what: &str) -> ExitCode {
    println!("fuzz: {what}");
    ExitCode::SUCCESS
}

/// Reports a failure with the current input; returns the exit code.
fn broken(why: &str) -> u8 {
    let trying = TRYING.try_lock();
    let (kind, input) = trying
        .as_deref()
        .cloned()
        .unwrap_or((Kind::Links, Vec::new()));
    let mut hex = String::new();
    for byte in input {
        let _ = write!(hex, "{byte:02x}");
    }
    eprintln!("fuzz: {why}\n\nTo try this input again, use --try {kind} HEX:\n{hex}");
    1
}

struct Options {
    seed: u64,
    inputs: u64,
    time: Option<Duration>,
}

enum Task {
    Search(Options),
    Try(Kind, Vec<u8>),
}

fn options(arguments: &[String]) -> Result<Task, String> {
    let mut options = Options {
        seed: 1,
        inputs: INPUTS,
        time: None,
    };
    let mut arguments = arguments.iter();
    let mut inputs = None;
    while let Some(name) = arguments.next() {
        let mut value = || {
            let text = arguments.next();
            text.ok_or_else(|| format!("{name} needs a value; {USAGE}"))
        };
        let number = |text: &String| {
            let number = text.parse::<u64>();
            number.map_err(|_| format!("{name} {text} should be a whole number"))
        };
        match name.as_str() {
            "--seconds" => options.time = Some(Duration::from_secs(number(value()?)?)),
            "--inputs" => inputs = Some(number(value()?)?),
            "--seed" => options.seed = number(value()?)?,
            "--try" => {
                let word = value()?;
                let kind = Kind::ALL.into_iter().find(|kind| kind.to_string() == *word);
                let kind = kind.ok_or_else(|| format!("there are no {word}; {USAGE}"))?;
                return Ok(Task::Try(kind, unhex(value()?)?));
            }
            _ => return Err(format!("there is no option {name}; {USAGE}")),
        }
    }
    // Without --inputs, --seconds alone decides when the search ends.
    let default_inputs = if options.time.is_some() {
        u64::MAX
    } else {
        INPUTS
    };
    options.inputs = inputs.unwrap_or(default_inputs);
    Ok(Task::Search(options))
}

fn unhex(text: &str) -> Result<Vec<u8>, String> {
    let byte = |pair: &[u8]| {
        let pair = std::str::from_utf8(pair)
            .ok()
            .filter(|pair| pair.len() == 2);
        pair.and_then(|pair| u8::from_str_radix(pair, 16).ok())
    };
    let bytes: Option<Vec<u8>> = text.as_bytes().chunks(2).map(byte).collect();
    bytes.ok_or_else(|| "the input should be in hexadecimal, two digits a byte".to_owned())
}

fn try_one(kind: Kind, input: &[u8]) -> Result<bool, String> {
    if let Ok(mut trying) = TRYING.lock() {
        trying.0 = kind;
        trying.1.clear();
        trying.1.extend_from_slice(input);
    }
    tried(kind, input)
}

#[expect(
    clippy::disallowed_methods,
    reason = "the time limit of the search affects no run"
)]
fn search(options: &Options) -> ExitCode {
    let began = Instant::now();
    let corpora = Kind::ALL.map(|kind| {
        let examples = corpus(kind).into_iter().map(|(_, content)| content);
        (kind, examples.collect::<Vec<_>>())
    });
    let mut counts = [(0, 0); Kind::ALL.len()];
    let mut input = 0;
    while input < options.inputs && options.time.is_none_or(|time| began.elapsed() < time) {
        let mut draws = Draws {
            stream: Stream::new(Seed(options.seed), Purpose::Seed, input),
            drawn: 0,
        };
        let n = draws.below(corpora.len());
        let (kind, examples) = &corpora[n];
        let damaged = damaged(*kind, examples, &mut draws);
        match try_one(*kind, &damaged) {
            Ok(is_accepted) => {
                counts[n].0 += 1;
                counts[n].1 += u64::from(is_accepted);
            }
            Err(why) => return ExitCode::from(broken(&why)),
        }
        input += 1;
    }
    let shown = Kind::ALL.iter().zip(counts);
    let shown =
        shown.map(|(kind, (tried, accepted))| format!("{tried} {kind} ({accepted} accepted)"));
    let shown: Vec<String> = shown.collect();
    println!(
        "fuzz: tried {input} inputs: {}; nothing broke",
        shown.join(", ")
    );
    ExitCode::SUCCESS
}

/// Returns a mutated example. In links and recordings mostly the contents are mutated and packed again, so that the checksum is valid.
fn damaged(kind: Kind, examples: &[Vec<u8>], draws: &mut Draws) -> Vec<u8> {
    let pick = |draws: &mut Draws| examples[draws.below(examples.len())].clone();
    let mut example = pick(draws);
    let mut other = pick(draws);
    let is_opened = matches!(kind, Kind::Links | Kind::Recordings) && draws.below(8) > 0;
    if is_opened {
        example = within(kind, &example).unwrap_or_default().into_bytes();
        other = within(kind, &other).unwrap_or_default().into_bytes();
    }
    // Few mutations are the most likely number: such inputs get past the first checks.
    for _ in 0..1 + draws.below(4) * draws.below(3) {
        damage(&mut example, &other, draws);
    }
    example.truncate(BYTES_MAX);
    if is_opened {
        let text = String::from_utf8_lossy(&example);
        return closed(kind, &text).into_bytes();
    }
    example
}

/// Returns the contents of a link or a recording as lines.
fn within(kind: Kind, example: &[u8]) -> Option<String> {
    let text = std::str::from_utf8(example).ok()?;
    if kind == Kind::Links {
        return unsealed(text);
    }
    let json: Value = serde_json::from_str(text).ok()?;
    let mut lines = vec![json["seed"].to_string(), json["end"].as_str()?.to_owned()];
    let commands = json["commands"]
        .as_array()?
        .iter()
        .filter_map(Value::as_str);
    lines.extend(commands.map(ToOwned::to_owned));
    Some(lines.join("\n"))
}

/// Packs lines into a link or a recording.
fn closed(kind: Kind, text: &str) -> String {
    if kind == Kind::Links {
        return sealed(text);
    }
    let mut lines = text.split('\n');
    let seed = lines.next().and_then(|seed| seed.parse::<u64>().ok());
    let end = lines.next().unwrap_or_default();
    let commands: Vec<&str> = lines.filter(|line| !line.is_empty()).collect();
    let json = json!({"watercooler": 1, "seed": seed.unwrap_or_default(), "commands": commands, "end": end});
    json.to_string()
}

fn damage(text: &mut Vec<u8>, other: &[u8], draws: &mut Draws) {
    let at = draws.below(text.len() + 1);
    let end = (at + 1 + draws.below(40)).min(text.len());
    match draws.below(10) {
        0 if at < text.len() => text[at] ^= 1 << draws.below(8),
        1 if at < text.len() => text[at] = u8::try_from(draws.below(256)).unwrap_or_default(),
        2 => drop(text.drain(at..end)),
        3 => {
            let again = text[at..end].to_vec();
            text.splice(at..at, again);
        }
        4 => text.truncate(at),
        // Repeats a line, removes it, or takes one from another example.
        5..=7 => {
            let from = if draws.below(2) == 0 {
                text.clone()
            } else {
                other.to_vec()
            };
            let lines: Vec<&[u8]> = from.split(|byte| *byte == b'\n').collect();
            let mut line = lines[draws.below(lines.len())].to_vec();
            line.push(b'\n');
            let begins = text[..at].iter().rposition(|byte| *byte == b'\n');
            let begins = begins.map_or(0, |at| at + 1);
            if draws.below(4) == 0 {
                let ends = text[begins..].iter().position(|byte| *byte == b'\n');
                let ends = ends.map_or(text.len(), |length| begins + length + 1);
                text.drain(begins..ends);
            } else {
                text.splice(begins..begins, line);
            }
        }
        _ => {
            let word = WORDS[draws.below(WORDS.len())];
            text.splice(at..at, word.bytes());
        }
    }
}
