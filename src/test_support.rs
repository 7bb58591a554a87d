//! Helpers for the unit tests of several modules.

use crate::analysis::spread::{Rumors, Spread};
use crate::base::rng::Seed;
use crate::base::time::SimTime;
use crate::command::Command;
use crate::draw::svg::Shape;
use crate::runs::scenario::ScenarioFile;
use crate::simulation::Simulation;

pub(crate) mod rooms;
pub(crate) mod sessions;

/// Returns the number of cases of a slow property test: `few` by default, and `all` with `CASES=all`. `CASES=N` asks for N.
pub(crate) fn cases(few: u64, all: u64) -> u64 {
    match std::env::var("CASES").as_deref() {
        Err(_) | Ok("") => few,
        Ok("all") => all,
        Ok(number) => number.parse().expect("CASES is a number, or all"),
    }
}

/// Returns the run of a scenario file, at its end.
pub(crate) fn played(text: &str) -> Simulation {
    let script = ScenarioFile::parse(text).expect(text);
    let mut room = script.begin(None, &[]).expect(text);
    room.finish().expect(text);
    room.simulation
}

/// Parses a command.
pub(crate) fn command(line: &str) -> Command {
    line.parse().expect(line)
}

/// Applies commands, one in each line, all of which must be accepted.
pub(crate) fn give(run: &mut Simulation, lines: &str) {
    for line in lines.lines() {
        run.apply(&command(line)).expect(line);
    }
}

/// Returns a new run that was given some commands.
pub(crate) fn set_up(seed: u64, lines: &str) -> Simulation {
    let mut run = Simulation::new(Seed(seed));
    give(&mut run, lines);
    run
}

pub(crate) fn at(millis: u64) -> SimTime {
    SimTime::from_micros(millis * 1_000)
}

/// Returns the number of messages that were sent in a span of time, by the log and the messages in flight.
pub(crate) fn logged(run: &Simulation, times: std::ops::RangeInclusive<SimTime>) -> u64 {
    let entries = (0..run.journal().length()).filter_map(|number| run.journal().get(number));
    let ended = entries.filter_map(|entry| entry.what.transit());
    let ended = ended.map(|transit| (transit.number, transit.sent_at));
    let in_flight = run
        .network()
        .flights_unsorted()
        .map(|flight| (flight.number, flight.sent_at));
    let all = std::collections::BTreeMap::from_iter(ended.chain(in_flight));
    all.values()
        .filter(|sent_at| times.contains(sent_at))
        .count() as u64
}

pub(crate) fn rumors(run: &Simulation) -> Rumors {
    let mut rumors = Rumors::default();
    rumors.read(run.journal());
    rumors
}

/// Returns the spread of the latest rumor with news.
pub(crate) fn latest_spread(run: &Simulation) -> Spread {
    let rumors = rumors(run);
    let (rumor, heading) = rumors.with_news().next().expect("a rumor");
    Spread::of(rumor, heading, run.journal()).expect("its beginning")
}

/// Returns the paths of a class.
pub(crate) fn paths<'a>(shapes: &'a [Shape], wanted: &str) -> Vec<&'a str> {
    let paths = shapes.iter().filter_map(|shape| match shape {
        Shape::Path { class, d } if *class == wanted => Some(d.as_str()),
        _ => None,
    });
    paths.collect()
}

type Pair = (f64, f64);

/// Returns the class, the corner and the size of each rectangle.
pub(crate) fn rects(shapes: &[Shape]) -> impl Iterator<Item = (&str, Pair, Pair)> {
    shapes.iter().filter_map(|shape| match shape {
        Shape::Rect { class, at, size } => Some((*class, *at, *size)),
        _ => None,
    })
}

/// Returns the class, the position and the words of each text.
pub(crate) fn texts(shapes: &[Shape]) -> impl Iterator<Item = (&str, Pair, &str)> {
    shapes.iter().filter_map(|shape| match shape {
        Shape::Text { class, at, text } => Some((*class, *at, text.as_str())),
        _ => None,
    })
}

/// Returns the commands of a line that has several.
pub(crate) fn commands_in(line: &str) -> Vec<Command> {
    let commands = crate::command::statements(line).map(|piece| piece.text.parse().expect(line));
    commands.collect()
}
