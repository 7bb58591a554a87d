//! View models, computed from a run by pure functions, and tested without a browser.
//!
//! The [snapshots](snapshot) are what the page reads; [`narration`] turns events into sentences. Each picture has a module that computes
//! its content and, where it is drawn as shapes, their positions.

pub mod band;
pub mod caption;
pub mod chart;
pub mod crowd;
pub mod curves;
pub mod detection;
pub mod figures;
pub mod geometry;
pub mod ink;
pub mod lanes;
pub mod layout;
pub mod matrix;
pub mod measures;
pub mod moving;
pub mod narration;
pub mod pointing;
pub mod prediction;
pub mod sheet;
pub mod snapshot;
pub mod spread;
pub mod stuck;
pub mod theory;
pub mod tree;
pub mod why;

/// Helpers for the tests of views and of the page.
#[cfg(test)]
pub(crate) mod tests {
    use super::sheet::Shape;
    use super::spread::{Rumors, Spread};
    use crate::base::time::SimTime;
    use crate::command::{Statement, parse};
    use crate::session::scenario::Script;
    use crate::simulation::Simulation;

    /// Returns the run of a scenario file, at its end.
    pub(crate) fn played(text: &str) -> Simulation {
        let script = Script::parse(text).expect(text);
        let mut room = script.begin(None, &[]).expect(text);
        room.finish().expect(text);
        room.simulation
    }

    /// Applies a command to a run.
    pub(crate) fn give(run: &mut Simulation, line: &str) {
        let Statement::Do(command) = parse(line).expect(line).expect(line).line.statement else {
            panic!("{line} is no command");
        };
        run.apply(&command).expect(line);
    }

    pub(crate) fn at(millis: u64) -> SimTime {
        SimTime::from_micros(millis * 1_000)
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
}
