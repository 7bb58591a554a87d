//! Tests of Knowledge, Messages and Spread: what they follow, and that they count as the meter does.

use std::rc::Rc;

use super::browser::Tab;
use super::open;
use crate::analysis::book_trace::Fate;
use crate::analysis::curves::band::Band;
use crate::analysis::lanes::subject::SUBJECT;
use crate::analysis::lanes::{EventStep, MessageOutcome, Plan, Zoom};
use crate::base::time::SimTime;
use crate::draw::svg::Shape;
use crate::page::action::{Action, StageAction, View};
use crate::page::messages::action::MessagesAction;
use crate::page::side_views::default_book;
use crate::page::side_views::room_facts::RoomFacts;
use crate::page::spread::action::SpreadAction;
use crate::page::spread::book_chart;
use crate::page::spread::book_curve::BookCurve;
use crate::page::subject::action::FollowAction;
use crate::page::time::action::TimeAction;

fn show(tab: &mut Tab, view: View) {
    tab.act(Action::Stage(StageAction::View(view)));
    while tab.model.features.side_views.trace().book.is_replaying() {
        tab.frame();
    }
}

pub(super) fn words(tab: &Tab) -> Vec<String> {
    words_within(tab, 1_100.0, 70.0)
}

/// Returns the words in a diagram of a width, whose lanes have a height.
fn words_within(tab: &Tab, width: f64, lane: f64) -> Vec<String> {
    let lanes = tab.model.features.side_views.messages().view();
    let shapes = lanes
        .annotations
        .words(&lanes.lanes, Plan { width, lane }, 1.0);
    shapes
        .into_iter()
        .filter_map(|shape| match shape {
            Shape::Text { text, .. } => Some(text),
            _ => None,
        })
        .collect()
}

fn after_a_loss_and_a_freeze() -> Tab {
    let mut tab = open("?explore");
    tab.give("run 12s; loss 100% ada -> leslie; freeze 8004; book ada Kim; run 5s");
    tab
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn the_views_count_as_the_meter_does() {
    let protocols = [
        "flooding",
        "anti-entropy",
        "rumor",
        "plumtree",
        "gossipsub",
        "scuttlebutt",
        "mail over everyone",
        "piggyback over swim",
    ];
    let faults = [
        "loss 30%",
        "duplicate 30%",
        "freeze 8002; run 3s; thaw 8002",
        "freeze 8002; run 3s; kill 8002",
        "isolate 8003; run 2s; heal",
        "run 3s; kill 8002; restart 8002 amnesia",
        "run 3s; new 2",
        "run 2s; remove 8003",
        "run 3s; kill 8001; run 1s; restart 8001",
    ];
    for seed in 0..protocols.len() * faults.len() {
        let protocol = protocols[seed % protocols.len()];
        let fault = faults[seed % faults.len()];
        let room = format!("#seed {seed}; protocol {protocol}; new {}", 4 + seed % 7);
        let mut tab = open(&room);
        let room = format!("{room}: {fault}");
        tab.give(&format!(
            "run {}s; book 8001 Kim; {fault}",
            1 + seed % 5 * 3
        ));
        let origin = crate::message::NodeId(8001);
        tab.act(Action::Follow(FollowAction::Row {
            holder: origin,
            origin,
        }));
        show(&mut tab, View::Curves);

        for _ in 0..4 {
            tab.give("run 1730ms");
            let model = &tab.model;
            let audience = &model.room.followed_news.as_ref().expect(&room).audience;
            let bill = model
                .features
                .side_views
                .spread()
                .view()
                .bill
                .as_ref()
                .expect(&room);
            let trace = model
                .features
                .side_views
                .trace()
                .book
                .trace
                .as_ref()
                .expect(&room);
            let drawn = |is_it: fn(Fate) -> bool| {
                trace.carriers.iter().filter(|it| is_it(it.fate)).count() as u64
            };

            assert_eq!(
                (trace.count().heard, trace.count().alive),
                (audience.heard, audience.alive),
                "{room}"
            );
            assert_eq!(Some(bill.messages), model.room.followed_messages, "{room}");
            assert_eq!(
                bill.senders.iter().map(|it| it.2).sum::<u64>(),
                bill.messages,
                "{room}"
            );
            assert_eq!(
                bill.outcomes.news,
                drawn(|fate| fate == Fate::News),
                "{room}"
            );
            // The log has no entry for what waited at a killed node, nor for a known row beside other news.
            if !fault.ends_with("kill 8002") {
                assert_eq!(
                    bill.outcomes.lost,
                    drawn(|fate| matches!(fate, Fate::Lost(_))),
                    "{room}"
                );
            }
            let no_news = drawn(|fate| fate == Fate::NoNews);
            assert!(bill.no_news >= no_news, "{room}");
            if protocol == "flooding" && !fault.contains("new") && !fault.contains("restart") {
                assert_eq!(bill.no_news, no_news, "{room}");
            }

            let cost = audience
                .news
                .cost(model.session.run(), audience.is_complete());
            assert_eq!(
                cost.unwrap().copies,
                bill.until_all_heard.unwrap_or(bill.messages),
                "{room}"
            );
        }
    }
}

#[test]
fn knowledge_has_the_title_of_an_old_book() {
    let mut tab = after_a_loss_and_a_freeze();
    show(&mut tab, View::Matrix);
    let matrix = &tab.model.features.knowledge.view().matrix;
    let titles = matrix
        .rows
        .iter()
        .map(|row| row.title(0, &matrix.columns[0]).unwrap().to_string());
    assert_eq!(
        Vec::from_iter(titles),
        ["Kim", "Kim", "Kim", "Dune", "Dune"]
    );
    assert_eq!(
        [2, 3].map(|row| matrix.rows[row].flaws()),
        ["up to date", "frozen, 1 old"]
    );
}

#[test]
fn messages_tells_the_spread_and_stays_there() {
    let mut tab = after_a_loss_and_a_freeze();
    show(&mut tab, View::Lanes);
    for expected in [
        "likes Kim",
        "hears",
        "frozen",
        "has not heard",
        "to leslie: lost",
    ] {
        assert!(
            words(&tab).iter().any(|it| it.contains(expected)),
            "{expected}: {:?}",
            words(&tab)
        );
    }

    tab.give("thaw barbara; run 10s");
    let spread = tab
        .model
        .features
        .side_views
        .messages()
        .view()
        .lanes
        .clone();
    tab.give("run 60s");
    assert_eq!(
        tab.model.features.side_views.messages().view().lanes.lines,
        spread.lines
    );
    assert_eq!(
        spread
            .lines
            .iter()
            .filter(|line| line.fate == MessageOutcome::News)
            .count(),
        4
    );
    let barbara = tab
        .model
        .features
        .side_views
        .messages()
        .view()
        .annotations
        .description(&spread.lanes[3], 3);
    assert!(
        barbara.starts_with("heard of Kim from edsger at 17.0 s, shown as frozen"),
        "{barbara}"
    );

    tab.act(Action::Messages(MessagesAction::Step(EventStep::Next)));
    assert!(
        tab.model
            .features
            .side_views
            .messages()
            .view()
            .lanes
            .event
            .as_ref()
            .unwrap()
            .sentence
            .contains("Kim")
    );
    tab.act(Action::Messages(MessagesAction::OtherTalk(true)));
    assert!(
        tab.model
            .features
            .side_views
            .messages()
            .view()
            .lanes
            .lines
            .len()
            > spread.lines.len()
    );
    tab.act(Action::Messages(MessagesAction::Span(0)));
    assert!(tab.model.features.side_views.messages().view().lanes.from > spread.until);
    tab.act(Action::Messages(MessagesAction::FitSubject));
    assert_eq!(
        tab.model.features.side_views.messages().view().lanes.from,
        spread.from
    );
}

#[test]
fn the_views_follow_a_book_until_a_wave_or_everything_is_chosen() {
    let mut tab = open("?explore");
    tab.give("run 60s");
    show(&mut tab, View::Lanes);
    assert!(tab.model.room.followed_news.is_some());
    assert_eq!(
        tab.model.features.side_views.messages().view().following,
        Some(SUBJECT)
    );

    let (wave, _) = tab.model.features.side_views.trace().offered[0];
    tab.act(Action::FollowWave(Some(wave)));
    assert!(
        tab.model
            .features
            .side_views
            .messages()
            .view()
            .lanes
            .lines
            .iter()
            .any(|line| line.rumor == Some(wave))
    );
    tab.act(Action::Follow(FollowAction::Latest));
    assert_eq!(
        tab.model.features.side_views.messages().view().following,
        Some(SUBJECT)
    );
    tab.act(Action::Follow(FollowAction::All));
    assert_eq!(
        tab.model.features.side_views.messages().view().following,
        None
    );
}

#[test]
fn the_views_mark_the_hearers_of_the_book_unless_they_show_one_wave() {
    let mut tab = after_a_loss_and_a_freeze();
    let marks_in = |tab: &mut Tab, view| {
        show(tab, view);
        let room = RoomFacts::of(
            &tab.model.snapshot,
            &tab.model.room,
            tab.model.features.side_views.trace(),
            view,
        );
        (room.owner.map(|id| id.0), room.hearers.len())
    };

    let of_book = marks_in(&mut tab, View::Lanes);
    let followed = tab.model.room.followed_news.clone().unwrap();
    assert_eq!(of_book, (Some(8001), followed.audience.heard));

    let (wave, _) = tab.model.features.side_views.trace().offered[0];
    tab.act(Action::FollowWave(Some(wave)));
    assert_eq!(marks_in(&mut tab, View::Lanes), (None, 0));
    assert_eq!(marks_in(&mut tab, View::Matrix), of_book);
}

#[test]
fn a_tight_diagram_leaves_it_to_the_bars_to_say_who_has_heard() {
    let mut tab = after_a_loss_and_a_freeze();
    show(&mut tab, View::Lanes);
    let says_it = |(width, lane)| {
        let words = words_within(&tab, width, lane);
        words
            .iter()
            .any(|it| it.contains("hears") || it.contains("has not heard"))
    };
    assert_eq!(
        [(1_100.0, 70.0), (1_100.0, 35.0), (399.0, 70.0)].map(says_it),
        [true, false, false]
    );
}

#[test]
fn a_book_that_needs_another_round_has_that_on_the_lane_of_its_owner() {
    let mut tab = open("?explore");
    tab.give("run 12s; loss 100%; book ada Kim; run 7s; loss 0%; run 9s");
    show(&mut tab, View::Lanes);
    assert!(
        words(&tab).contains(&"next round".to_owned()),
        "{:?}",
        words(&tab)
    );
}

#[test]
fn the_arrows_of_an_exchange_have_their_words() {
    let mut tab = open("?scenario=ping-ask-suspect");
    tab.give("run 6s");
    show(&mut tab, View::Lanes);
    assert!(words(&tab).contains(&"ping Edsger for me".to_owned()));
}

#[test]
fn the_curve_names_people_and_actions() {
    let mut tab = after_a_loss_and_a_freeze();
    show(&mut tab, View::Curves);
    let words = tab
        .model
        .features
        .side_views
        .spread()
        .view()
        .curve
        .as_ref()
        .unwrap()
        .in_words();
    assert!(
        words.contains("At 12.0 s you froze barbara.") && words.contains("edsger has it"),
        "{words}"
    );
    assert_eq!(
        &*tab.model.features.side_views.spread().view().missing,
        "Without it now: barbara (frozen) and leslie."
    );
    tab.give("new 6");
    assert!(
        tab.model
            .features
            .side_views
            .spread()
            .view()
            .missing
            .ends_with(" and 5 others."),
        "{}",
        tab.model.features.side_views.spread().view().missing
    );
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn other_seeds_get_the_later_rounds_that_this_run_had() {
    let mut tab = open("?explore");
    tab.give("run 12s; isolate edsger; book ada Kim; run 12s; heal; run 15s");
    let (_, band) = with_other_seeds(&mut tab);
    assert_eq!(band.points.last().unwrap().1[1], 1_000_000);
    let mut isolated = band
        .points
        .iter()
        .filter(|(at, _)| at.as_micros() < 24_000_000);
    assert!(isolated.all(|(_, [low, _, high])| 200_000 <= *low && *high <= 800_000));
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn other_seeds_are_shown_from_the_pick_until_all_have_heard() {
    let mut tab = open("?explore");
    tab.give("run 20s; book ada Kim; run 15s");
    let (curve, band) = with_other_seeds(&mut tab);

    let points = &band.points;
    let picked_at = SimTime::from_micros(20_000_000);
    assert_eq!(points[0], (picked_at, [200_000; 3]));
    assert_eq!(points.last().unwrap().1, [1_000_000; 3]);
    assert_eq!(curve.from, picked_at);
    let bill = tab
        .model
        .features
        .side_views
        .spread()
        .view()
        .bill
        .as_ref()
        .unwrap();
    assert!(bill.scope().ends_with("all had heard"));
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn other_seeds_wait_until_somebody_pulls_the_book() {
    let mut tab = open("?explore");
    tab.give("latency 50ms; set gossip 1s; protocol anti-entropy pull over everyone; run 20s; loss 50%; book ada Kim; run 40s");
    let (_, band) = with_other_seeds(&mut tab);
    assert_eq!((band.runs, &*band.notes), (200, ""));
}

/// Returns the curve of Spread with the band of other seeds.
fn with_other_seeds(tab: &mut Tab) -> (Rc<BookCurve>, Rc<Band>) {
    show(tab, View::Curves);
    tab.act(Action::Spread(SpreadAction::OtherSeeds(true)));
    while tab.model.is_working() {
        tab.frame();
    }
    let curve = tab
        .model
        .features
        .side_views
        .spread()
        .view()
        .curve
        .clone()
        .unwrap();
    (
        curve,
        tab.model
            .features
            .side_views
            .spread()
            .view()
            .curves
            .band
            .clone()
            .unwrap(),
    )
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn other_seeds_count_no_more_nodes_than_were_alive() {
    let mut tab = open("?explore");
    tab.give("run 20s; book ada Kim; run 8s; new 5; run 12s");
    let ada = crate::message::NodeId(8001);
    tab.act(Action::Follow(FollowAction::Row {
        holder: ada,
        origin: ada,
    }));
    let (curve, band) = with_other_seeds(&mut tab);

    let counts = curve.counts_of(&band);
    assert_eq!(counts[0].1, [1; 3]);
    let before_growth = counts.iter().rfind(|(at, _)| at.as_micros() < 28_000_000);
    assert_eq!(before_growth.unwrap().1, [5; 3]);
    assert!(
        tab.model
            .features
            .side_views
            .spread()
            .view()
            .bill
            .as_ref()
            .unwrap()
            .scope()
            .ends_with("heard again")
    );
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn the_other_seeds_say_whether_it_was_luck() {
    let mut tab = open("?explore");
    tab.give("run 20s; partition ada,grace | edsger,barbara,leslie; book ada Kim; run 15s");
    show(&mut tab, View::Curves);
    let curve = tab
        .model
        .features
        .side_views
        .spread()
        .view()
        .curve
        .clone()
        .unwrap();
    let at = SimTime::from_micros(30_000_000);
    let heard = curve.count_at(at).unwrap().heard;
    assert_eq!(heard, 2);
    let luck_among = |counts: [u32; 3]| {
        let band = Band {
            points: vec![(at, counts.map(|count| count * 200_000))],
            ..Band::default()
        };
        curve.luck_in_words(&band)
    };

    assert_eq!(
        luck_among([4, 5, 5]),
        "This run was unlucky: at 30.0 s, 2 had heard, against 4 to 5 in 9 of 10 other runs."
    );
    assert_eq!(
        luck_among([1, 1, 1]),
        "This run was lucky: at 30.0 s, 2 had heard, against 1 in 9 of 10 other runs."
    );
    assert!(luck_among([2, 5, 5]).ends_with("median at 30.0 s, when 2 had heard instead of 5."));
    assert!(luck_among([1, 2, 5]).starts_with("This run is typical"));
}

#[test]
fn the_table_of_messages_stays_within_its_range() {
    let mut tab = open("?explore");
    tab.give("run 20s; protocol anti-entropy; book ada Kim; run 30s");
    show(&mut tab, View::Lanes);
    assert!(
        tab.model
            .features
            .side_views
            .messages()
            .view()
            .lanes
            .told
            .is_empty()
    );
    tab.act(Action::Messages(MessagesAction::Table(true)));
    assert!(
        tab.model
            .features
            .side_views
            .messages()
            .view()
            .lanes
            .told
            .len()
            >= 4
    );
    for _ in 0..4 {
        let lanes = &tab.model.features.side_views.messages().view().lanes;
        assert!(lanes.told.iter().all(|event| event.at <= lanes.until));
        tab.act(Action::Messages(MessagesAction::Zoom(Zoom::In(None))));
    }
}

#[test]
fn the_curve_says_who_has_lost_the_book_and_when_fewer_are_alive() {
    let mut tab = open("?explore");
    tab.give("run 10s; book ada Kim; run 10s; kill leslie; run 1s; restart leslie blank; kill grace; run 200ms");
    show(&mut tab, View::Curves);
    let curve = tab
        .model
        .features
        .side_views
        .spread()
        .view()
        .curve
        .as_ref()
        .unwrap();
    assert!(
        curve
            .in_words()
            .contains("At 21.0 s leslie no longer has it.")
    );

    let (_, shapes) = book_chart::drawn(curve, None, (800.0, 400.0));
    assert!(
        shapes
            .iter()
            .any(|it| matches!(it, Shape::Text { text, .. } if text == "alive"))
    );

    show(&mut tab, View::Matrix);
    assert_eq!(
        tab.model.features.knowledge.view().matrix.rows[1].flaws(),
        "dead"
    );
    show(&mut tab, View::Tree);
    assert_eq!(
        &*tab.model.features.side_views.spread().view().missing,
        "Without it now: leslie. Dead, and not counted: grace."
    );
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_spread_that_the_log_has_dropped_is_replayed() {
    let [early, late] = [View::Lanes, View::Both].map(|view| {
        let mut tab = open("#set ttl 12; new 26");
        tab.act(Action::Stage(StageAction::View(view)));
        tab.give("run 4s; freeze 8009; run 1s; book 8001 Kim; run 4s; thaw 8009; run 2s");
        while tab
            .model
            .session
            .run()
            .journal()
            .entries()
            .next()
            .unwrap()
            .at
            < SimTime::from_micros(15_000_000)
        {
            tab.give("run 20s");
        }
        show(&mut tab, View::Lanes);
        tab.model
            .features
            .side_views
            .messages()
            .view()
            .lanes
            .clone()
    });
    assert_eq!(early, late);
    assert_eq!(
        late.lines
            .iter()
            .filter(|line| line.fate == MessageOutcome::News)
            .count(),
        25
    );
    assert_eq!(late.lanes[25].idle.len(), 1);
}

#[test]
fn the_tree_has_nobody_who_got_only_an_altered_copy() {
    let mut tab = open("?explore");
    tab.give("run 10s; lie grace version; book ada Kim; run 8s; book ada Ivanhoe; run 12s");
    show(&mut tab, View::Tree);
    let audience = &tab.model.room.followed_news.as_ref().unwrap().audience;
    assert!(!audience.is_complete());
    assert_eq!(
        tab.model
            .features
            .side_views
            .messages()
            .tree_view()
            .of_book
            .as_ref()
            .unwrap()
            .0
            .nodes
            .len(),
        audience.heard
    );

    show(&mut tab, View::Lanes);
    assert!(
        tab.model
            .features
            .side_views
            .messages()
            .view()
            .annotations
            .omissions
            .contains("altered")
    );
    assert!(words(&tab).contains(&"does not accept it".to_owned()));
}

#[test]
fn the_caption_counts_from_the_last_change_as_the_measures_do() {
    let mut tab = open("?explore");
    tab.give("run 10s; book ada Kim; run 20s");
    tab.act(Action::Follow(FollowAction::All));
    assert!(
        super::caption(&tab).contains("It took 5.0 s"),
        "{}",
        super::caption(&tab)
    );
}

#[test]
fn messages_has_only_the_arrows_of_the_run_that_is_open() {
    let mut tab = open("?explore");
    tab.give("protocol flooding over swim; run 8s");
    show(&mut tab, View::Lanes);
    let past = SimTime::from_micros(1_000_000);
    tab.act(Action::Time(TimeAction::Seek(past)));
    tab.give("kill grace; run 7s");

    let lanes = |tab: &Tab| Rc::clone(&tab.model.features.side_views.messages().view().lanes);
    let forked = lanes(&tab);
    show(&mut tab, View::Both);
    show(&mut tab, View::Lanes);
    assert_eq!(forked, lanes(&tab));
}

#[test]
fn a_reload_keeps_the_view() {
    let mut tab = open("?explore");
    tab.give("kill grace; run 2s");
    show(&mut tab, View::Curves);
    tab.reload();
    assert_eq!(tab.model.stage.view, View::Curves);
}

#[test]
fn a_view_without_a_picture_computes_no_flying_messages() {
    let mut tab = open("?explore");
    tab.give("gossip ada");
    assert!(!tab.model.animation.frame().dots.is_empty());

    show(&mut tab, View::Curves);
    tab.give("gossip grace");
    assert!(tab.model.animation.frame().dots.is_empty());
}

#[test]
fn the_views_follow_a_book_by_themselves_only_if_the_room_is_about_books() {
    for (protocol, has_book) in [("flooding", true), ("flooding over swim", false)] {
        let mut tab = open("?explore");
        tab.give(&format!("protocol {protocol}; run 12s"));
        let book = default_book(tab.model.session.run(), &tab.model.room);
        assert_eq!(book.is_some(), has_book, "{protocol}");
    }
}
