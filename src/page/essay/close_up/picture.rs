//! The picture of a close-up: that of the lessons, with fixed seats and links, and with words on all messages.

use super::{CloseUp, Method, id};
use crate::analysis::narration::Narrator;
use crate::analysis::snapshot::titles::{Titles, title_of};
use crate::analysis::snapshot::{Frame, Snapshotter, frame};
use crate::base::sort;
use crate::base::time::Span;
use crate::draw::geometry::Spot;
use crate::draw::layout::figure::Plan;
use crate::experiments::essay::SETTLED_AT;
use crate::message::{Liveness, Packet};
use crate::page::essay::passed;
use crate::page::figure::{Figure, FigureInputs, Link, Stroke, Target, Theme, Tone};
use crate::protocol::{PacketMark, Reason, Verdict, kind};
use crate::simulation::journal::EventKind;
use crate::teaching::lesson::Count;
use crate::teaching::lesson::presentation::PictureOptions;

/// The real time for which a remark or the cross of a lost message stays, in milliseconds.
const REMARK_MS: f64 = 1_600.0;
/// The seats under flooding, in a picture of the usual size.
const FLOODING_SEATS: [(f64, f64); 7] = [
    (52.0, 185.0),
    (170.0, 70.0),
    (170.0, 300.0),
    (285.0, 185.0),
    (375.0, 40.0),
    (375.0, 330.0),
    (468.0, 185.0),
];

impl CloseUp {
    fn remark_span(&self) -> Span {
        passed(REMARK_MS, self.scene.speed)
    }

    pub(crate) fn figure(&self) -> Figure {
        let run = &self.trial.run;
        let about = if self.method == Method::Swim {
            self.victim()
        } else {
            Some(0)
        };
        let name = about.map(|index| run.directory().label(id(index)));
        let count = if self.method == Method::Swim {
            Count::Deaths
        } else {
            Count::Heard
        };
        let subject = FigureInputs {
            theme: Theme {
                about: name.as_deref(),
                count: Some(count),
                names_books: false,
            },
            show: &PictureOptions::default(),
            caption: "",
            run,
            snapshot: &Snapshotter::default().snapshot(run),
            dots: &[],
        };

        let mut figure = Figure::of(&subject, &Plan::Ring);
        figure.plan = match self.method {
            Method::Flooding => Plan::Seats(FLOODING_SEATS.map(|(x, y)| Spot::at(x, y)).into()),
            _ => Plan::Ring,
        };
        figure.links = self.links(&figure.links);
        figure.is_only_about = false;
        figure.is_close_up = true;
        for (index, person) in figure.people.iter_mut().enumerate() {
            // The news has the colour of the crowds' figures.
            person.colour = 0;
            person.is_marked = false;
            person.remark = self.remark(index);
            if self.method == Method::Swim && person.tone != Tone::Dead {
                // A colour says only what a node has found out about the crash. What the others think of the node is below it.
                person.tone = match (about, person.tone) {
                    (Some(_), Tone::Condemned) => Tone::Full,
                    (Some(_), Tone::Suspected) => Tone::Suspected,
                    _ => Tone::Plain,
                };
                person.fault = false_accusation(subject.snapshot.doubts.get(index));
            }
        }
        figure.keys = self.legend(name.as_deref());
        figure
    }

    /// Returns the legend. `about` is the name of its person.
    fn legend(&self, about: Option<&str>) -> Vec<(&'static str, String)> {
        let key = |class, words: &str| (class, words.to_owned());
        let mut keys = match (self.method, about) {
            (Method::Swim, None) => Vec::new(),
            (Method::Swim, Some(name)) => vec![
                (Tone::Plain.class(), format!("thinks {name} is alive")),
                (Tone::Suspected.class(), format!("suspects {name}")),
                (Tone::Full.class(), format!("thinks {name} is dead")),
            ],
            (Method::Rumor, _) => vec![
                key(Tone::Full.class(), "tells"),
                key(Tone::Pale.class(), "has stopped telling"),
                key(Tone::Plain.class(), "has not heard"),
            ],
            _ => vec![
                key(Tone::Full.class(), "has heard"),
                key(Tone::Plain.class(), "has not heard"),
            ],
        };

        let has_cut = self
            .faults
            .iter()
            .any(|(_, target)| matches!(target, Target::Link(..)));
        let strokes = [
            (Stroke::Known, true),
            (Stroke::Told, self.method != Method::Swim),
            (Stroke::Cut, has_cut),
        ];
        let used = strokes.into_iter().filter(|(_, is_used)| *is_used);
        keys.extend(used.map(|(stroke, _)| key(stroke.class(), stroke.words())));
        keys
    }

    /// Returns the links of the start, which a node may since have given up. Those in `told` keep their look until they are cut.
    fn links(&self, told: &[Link]) -> Vec<Link> {
        let members = self.start.run.members();
        let pairs = (0..members.len()).flat_map(|a| (a + 1..members.len()).map(move |b| (a, b)));
        let is_linked = |&(a, b): &(usize, usize)| {
            self.start.run.choice().knows_everybody()
                || members
                    .get(id(a))
                    .is_some_and(|it| it.node.peers().contains(&id(b)))
        };
        let link = |ends @ (a, b): (usize, usize)| {
            let stroke = if self
                .faults_so_far()
                .any(|target| target == Target::Link(a, b))
            {
                Stroke::Cut
            } else if told.contains(&Link {
                ends,
                stroke: Stroke::Told,
            }) {
                Stroke::Told
            } else {
                Stroke::Known
            };
            Link { ends, stroke }
        };
        pairs.filter(is_linked).map(link).collect()
    }

    /// Returns what has just happened at a node, if the picture would not show it.
    fn remark(&self, index: usize) -> Option<String> {
        let since = (self.trial.run.now() - self.remark_span()).max(SETTLED_AT);
        let entries = self
            .trial
            .run
            .journal()
            .latest_first()
            .map(|(_, entry)| entry);
        let name = |node| self.trial.run.directory().label(node);
        let mut recent = entries.take_while(|entry| entry.at > since);
        recent.find_map(|entry| match &entry.what {
            EventKind::Dead(transit, _) if transit.to == id(index) => {
                Some("dead: it is lost".to_owned())
            }
            _ if entry.node != id(index) => None,
            EventKind::Heard {
                verdict: Verdict::Duplicate,
                ..
            } if self.method == Method::Flooding => Some("seen before: ignores it".to_owned()),
            EventKind::Believes {
                about,
                is,
                because: Reason::Silence,
            } => match is {
                Liveness::Suspect => Some(format!("no ack: suspects {}", name(*about))),
                Liveness::Dead => Some(format!("declares {} dead", name(*about))),
                Liveness::Alive => None,
            },
            _ => None,
        })
    }

    /// Returns the messages, and their words.
    pub(crate) fn messages(&self) -> (Frame, Titles) {
        let run = &self.trial.run;
        // Some protocols never rest, and their last messages would hang in the air.
        if self.is_over() {
            return (Frame::default(), Titles::new());
        }
        let mut frame = frame(run, run.now() - self.remark_span());
        frame.stop_at_cuts(run);

        let mut titles = Titles::new();
        for flight in run.network().flights_unsorted() {
            let has_news = self.news().is_some_and(|news| news.is_in(&flight.packet));
            titles.push((flight.number, self.words(&flight.packet, has_news)));
            // Only the followed book has the colour of news.
            let dots = frame
                .dots
                .iter_mut()
                .filter(|dot| dot.number == flight.number && dot.mark == PacketMark::News);
            dots.filter(|_| !has_news)
                .for_each(|dot| dot.mark = PacketMark::Answer);
        }
        sort::sort_by_key(&mut titles, |(number, _)| *number);
        (frame, titles)
    }

    fn words(&self, packet: &Packet, has_news: bool) -> String {
        let is_table = kind(packet.kind()).mark == PacketMark::News;
        match self.method {
            Method::Swim => Narrator::of(&self.trial.run).gist(packet),
            Method::Push | Method::Pull if is_table && has_news => "old books + Emma".to_owned(),
            Method::Push | Method::Pull if is_table => "old books".to_owned(),
            _ => title_of(&self.trial.run, packet),
        }
    }
}

/// Returns what is said of a running node, given the numbers of those that suspect it and of those that think it is dead.
fn false_accusation(doubts: Option<&[u32; 2]>) -> Option<String> {
    match doubts? {
        [0, 0] => None,
        [suspicious, 0] => Some(format!("suspected by {suspicious}")),
        [_, convinced] => Some(format!("thought dead by {convinced}")),
    }
}
