//! The kinds of charts, each with its caption, its table and its picture.

use super::{Plot, STYLE, detection, label_width, messages, overlay, patterned, ranking, share};
use crate::analysis::curves::{Curves, LOADS_MAX, Ranking};
use crate::base::time::SimTime;
use crate::draw::svg::{Shape, Svg};

/// A chart that can be saved as a picture.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Chart {
    /// Coverage.
    Share,
    /// Messages by outcome.
    Messages,
    /// Load per node.
    Load,
    /// Detection times.
    Detection,
    /// One node's suspicion of another.
    Doubt,
    /// Accusations by node.
    Accusers,
    /// False alarms.
    Alarms,
    /// In-degrees.
    InDegree,
    /// The cost of news.
    Costs,
    /// The effect of failures.
    Aftermath,
}

/// The text around a chart.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Caption {
    /// Its title.
    pub title: &'static str,
    /// Its key: class and label.
    pub keys: Vec<(&'static str, String)>,
    /// Its result in a few words.
    pub note: String,
    /// Its description for screen readers.
    pub said: String,
    /// The explanation below it; empty if none is needed.
    pub explained: String,
}

/// The texts of a chart that counts something per node.
#[derive(Debug)]
pub(crate) struct Counted {
    /// Its title.
    title: &'static str,
    /// The column heads of the table.
    pub parts: &'static [&'static str],
    /// The key above the bars.
    keys: &'static [&'static str],
    /// The label of the distribution that replaces the bars if there are many nodes.
    many: &'static str,
    /// The explanation below it; empty if none is needed.
    explained: &'static str,
}

/// Returns the data and the texts of a chart that counts something per node.
pub(crate) fn counted(curves: &Curves, chart: Chart) -> Option<(&Ranking, &'static Counted)> {
    Some(match chart {
        Chart::Load => (
            &curves.load,
            &Counted {
                title: "Load per node",
                parts: &["sent", "received"],
                keys: &["sent", "received"],
                many: "nodes by messages sent and received",
                explained: "",
            },
        ),
        Chart::Accusers => (
            &curves.accusers,
            &Counted {
                title: "Accusations",
                parts: &["wrongly", "rightly"],
                keys: &["nodes that were up", "nodes that were gone"],
                many: "nodes by accusations",
                explained: "Counts the nodes that each one suspected or declared dead by itself. \
                    If one bar stands out, look for the fault in that node, not in the others.",
            },
        ),
        Chart::InDegree => (
            &curves.known_by,
            &Counted {
                title: "In-degree",
                parts: &["known by"],
                keys: &["others that know it"],
                many: "nodes by how many others know them",
                explained: "A node that few others know is cut off when those few die. One that many know carries more \
                    than its share of the load.",
            },
        ),
        _ => return None,
    })
}

/// Returns the texts around a chart.
pub(crate) fn caption(curves: &Curves, chart: Chart) -> Caption {
    match chart {
        Chart::Share => Caption {
            title: match curves.rumor {
                Some(_) => "Coverage",
                None => "Agreement",
            },
            keys: keys(curves),
            note: curves
                .rumor
                .map_or(
                    "from samples, which can miss a short dip",
                    |_| "from the first message, without the wait for it",
                )
                .to_owned(),
            said: curves.in_words(),
            ..Caption::default()
        },
        Chart::Messages => {
            let keys = ["news", "repeats", "lost"].map(|class| (class, class.to_owned()));
            Caption {
                title: "Messages",
                keys: keys.to_vec(),
                note: format!("per {}", curves.per),
                said: format!(
                    "Messages by outcome, per {}. The menu has it as a table.", curves.per),
explained: match curves.rumor {
Some(_) => "Only this rumor, from its first message on. News: the first copy that a node got. \
                        A table of many books, or a later round of a flood, counts only if it had this news for someone.",
None => "All books. News told the receiver something new, and a repeat did not. \
                        Messages without a book show only if they are lost, which here means not delivered for any reason.",
}.to_owned(),
            }
        }
        Chart::Detection => detection::about_detection(curves),
        Chart::Doubt => detection::about_doubt(curves),
        Chart::Alarms => detection::about_alarms(curves),
        Chart::Costs => overlay::about_costs(curves),
        Chart::Aftermath => overlay::about_aftermath(curves),
        Chart::Load | Chart::Accusers | Chart::InDegree => {
            let Some((ranking, about)) = counted(curves, chart) else {
                return Caption::default();
            };
            let (most, mean, deviation) = ranking.numbers();
            let note = match chart {
                Chart::Accusers => {
                    let wrongly: u64 = ranking.nodes.iter().map(|node| node.parts[0]).sum();
                    format!("{wrongly} false")
                }
                Chart::InDegree => format!("mean {mean:.1}, SD {deviation:.1}"),
                _ if curves.rumor.is_some() => {
                    format!("this rumor, except in flight: max {most}, mean {mean:.1}")
                }
                _ => format!("whole run: max {most}, mean {mean:.1}"),
            };
            let keys = ["sent", "received"].into_iter().zip(about.keys);
            let keys = keys.map(|(class, words)| (class, (*words).to_owned()));
            Caption {
                title: about.title,
                keys: if ranking.nodes.len() > LOADS_MAX {
                    vec![("sent", about.many.to_owned())]
                } else {
                    keys.collect()
                },
                said: format!("{}: {note}. The menu has it as a table.", about.title),
                note,
                explained: about.explained.to_owned(),
            }
        }
    }
}

/// Returns a chart's data as comma-separated values, with a header line.
pub(crate) fn csv(curves: &Curves, chart: Chart) -> String {
    let written = match chart {
        Chart::Share => Some(curves.share_csv()),
        Chart::Messages => Some(curves.messages_csv()),
        Chart::Load | Chart::Accusers | Chart::InDegree => {
            counted(curves, chart).map(|(ranking, about)| ranking.csv(about.parts))
        }
        Chart::Detection => curves.detection.as_ref().map(|it| it.csv()),
        Chart::Doubt => curves.doubt.as_ref().map(|it| it.csv()),
        Chart::Alarms => Some(detection::alarms_csv(curves)),
        Chart::Costs => Some(overlay::costs_csv(curves)),
        Chart::Aftermath => Some(overlay::aftermath_csv(curves)),
    };
    written.unwrap_or_default()
}

/// Returns a chart over time or over a share, from `top` down.
pub(crate) fn drawn(
    curves: &Curves,
    chart: Chart,
    size: (f64, f64),
    top: f64,
) -> (Plot, Vec<Shape>) {
    let (from, until) = match (chart, &curves.doubt, &curves.detection) {
        (Chart::Aftermath, ..) => overlay::shares(),
        (Chart::Doubt, Some(doubted), _) => doubted.window(),
        (Chart::Detection, _, Some(detection)) => {
            (SimTime::ZERO, SimTime::ZERO + detection.until())
        }
        _ => (curves.from, curves.until),
    };
    let plot = Plot::new(size, top, from, until);
    let shapes = match chart {
        Chart::Share => share(curves, &plot),
        Chart::Messages => messages(curves, &plot),
        Chart::Detection => detection::detection(curves, &plot),
        Chart::Doubt => detection::doubt(curves, &plot),
        Chart::Alarms => detection::alarms(curves, &plot),
        Chart::Costs => overlay::costs(curves, &plot),
        Chart::Aftermath => overlay::aftermath(curves, &plot),
        Chart::Load | Chart::Accusers | Chart::InDegree => Vec::new(),
    };
    (plot, shapes)
}

/// Returns a chart as a file, under the run's title.
pub(crate) fn sheet(curves: &Curves, chart: Chart, title: &str) -> Svg {
    const WIDTH: f64 = 760.0;
    const TOP: f64 = 70.0;
    let about = caption(curves, chart);
    // Charts that do not depend on the rumor have their own title instead of its description.
    let words = match chart {
        Chart::Share | Chart::Messages | Chart::Load => &*curves.words,
        _ => about.title,
    };
    let heading = format!("{title}: {words}");
    let mut shapes = vec![Shape::text("heading", (14.0, 24.0), &heading)];
    let (drawn, height) = match counted(curves, chart) {
        Some((ranked, _)) => {
            let rows = ranking(ranked, WIDTH, TOP);
            (rows.shapes, rows.height + 12.0)
        }
        None => {
            let height = if chart == Chart::Messages {
                240.0
            } else {
                320.0
            };
            (drawn(curves, chart, (WIDTH, height), TOP).1, height)
        }
    };
    let keys = about.keys;
    let mut x = 14.0;
    for (class, words) in keys {
        match class {
            "share" | "theory" | "serf" | "seeds-median" => {
                shapes.push(Shape::line(class, (x, 46.0), (x + 24.0, 46.0)));
            }
            _ => patterned(class, (x, 39.0), (24.0, 13.0), &mut shapes),
        }
        x += 30.0;
        let wide = label_width(&words) + 18.0;
        shapes.push(Shape::text("tick-label", (x, 50.0), words));
        x += wide;
    }
    shapes.extend(drawn);
    Svg {
        size: (WIDTH, TOP + height + 6.0),
        title: heading,
        description: match chart {
            Chart::Messages | Chart::Load => curves.in_words(),
            _ => about.said,
        },
        style: STYLE,
        shapes,
    }
}

/// Returns the key of the coverage chart: class and label.
pub(crate) fn keys(curves: &Curves) -> Vec<(&'static str, String)> {
    let what = if curves.rumor.is_some() {
        "this run"
    } else {
        "agreement"
    };
    let mut keys = vec![("share", what.to_owned())];
    if let Some(prediction) = &curves.prediction {
        if !prediction.curve.is_empty() {
            keys.push(("theory", prediction.kind.label().to_owned()));
        }
        if !prediction.serf.is_empty() {
            keys.push(("serf", "Serf's formula".to_owned()));
        }
    }
    if let Some(band) = &curves.band {
        keys.push(("seeds", format!("5% to 95% of {} other seeds", band.runs)));
        keys.push(("seeds-median", "their median".to_owned()));
    }
    keys
}
