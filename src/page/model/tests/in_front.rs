//! The chosen protocol is in front: its rules, its state on the cards, its messages, and what the caption offers.

use std::collections::BTreeSet;

use super::fits::{choose, click, named};
use super::{Tab, UNDO, caption, open};
use crate::analysis::joining::add_node_command;
use crate::base::time::SimTime;
use crate::draw::geometry::Density;
use crate::message::NodeId;
use crate::page::action::{Action, StageAction, View};
use crate::page::caption::Button;
use crate::page::cards::action::CardsAction;
use crate::page::cards::contents::CardView;
use crate::page::cards::geometry::table::TableColumns;
use crate::page::cards::row_state::StateNote;
use crate::page::faults::action::FaultAction;
use crate::page::model::Event;
use crate::page::rules::action::RulesAction;
use crate::page::rules::rule_numbers::RulePiece;
use crate::page::rules::suited_protocol;
use crate::page::subject::action::FollowAction;
use crate::protocol::guide::{Entry, Purpose, entries};
use crate::protocol::{Layer, Question};
use crate::simulation::journal::note::Note;
use crate::simulation::trail::By;

fn settled(entry: Entry) -> Tab {
    let mut tab = open("?explore");
    choose(&mut tab, entry);
    tab.give("run 20 rounds");
    tab
}

/// Returns a ring in which the first books have pruned more links than the next one can spare.
fn before_grafts() -> Tab {
    let mut tab = open("?explore");
    tab.give("run 12s; latency 100ms; protocol plumtree; run 15s; book ada Holes");
    tab
}

fn add_node(tab: &mut Tab) {
    let line = add_node_command(&tab.model.snapshot);
    tab.act(line);
}

fn cards(tab: &Tab) -> Vec<CardView> {
    let cards = tab.model.features.cards.view().contents.clone();
    cards.contents().map(|card| (**card).clone()).collect()
}

/// Returns the protocol's states in the rows of all cards.
fn states(tab: &Tab) -> BTreeSet<String> {
    let cards = cards(tab);
    let rows = cards.iter().flat_map(|card| card.table.iter());
    rows.filter_map(|row| Some(StateNote::beside("", row, TableColumns::ALL)?.words))
        .collect()
}

/// Returns all states that the rows go through in some seconds.
fn states_within(tab: &mut Tab, seconds: usize) -> BTreeSet<String> {
    let mut seen = BTreeSet::new();
    for _ in 0..seconds * 10 {
        tab.give("run 100ms");
        seen.extend(states(tab));
    }
    seen
}

fn offer(tab: &Tab) -> Button {
    let shown = tab.model.caption();
    shown
        .other_button
        .or(shown.button)
        .unwrap_or_else(|| panic!("no button: {}", caption(tab)))
}

/// Chooses a value of an option, in a rule or under *More*.
fn set(tab: &mut Tab, label: &str, words: &str) {
    let numbers = tab.model.room.rules.numbers.clone();
    let in_rules = numbers
        .rules
        .iter()
        .flat_map(|(_, pieces)| pieces)
        .filter_map(|piece| match piece {
            RulePiece::Number(number) => Some(number),
            RulePiece::Words(_) => None,
        });
    let all = in_rules.chain(numbers.more.iter().flat_map(|option| &option.fields));
    let mut values = all
        .filter(|number| number.label == label)
        .flat_map(|number| &number.values);
    tab.act(
        values
            .find(|value| value.words == words)
            .expect(label)
            .action
            .clone(),
    );
}

#[test]
fn a_row_says_that_its_node_has_been_pinged() {
    for name in ["swim", "memberlist"] {
        let seen = states_within(&mut settled(named(name)), 3);
        assert!(seen.contains("pinged"), "{name}: {seen:?}");
    }
}

/// The rules that do not act in the routine: the protocol, the rule, the sizes of the room, and the words that tell the visitor so.
const IDLE_RULES: &[(&str, u8, &[usize], &str)] = &[
    // Only an older book that comes late cites it. Its switch also lights up when a newer book replaces another.
    ("flooding", 5, &[3, 5, 12, 30], "Keep the newer book."),
    // Among three, the mesh or the tree is quicker than any announcement.
    ("gossipsub", 4, &[3], "Announced, but not here?"),
    ("gossipsub", 5, &[3], "When asked"),
    ("plumtree", 4, &[3], "Announced, but not here?"),
    ("plumtree", 5, &[3], "Still missing?"),
    // A node that forgets early takes the dead back from the others' lists, so the fit waits for long.
    ("heartbeat", 4, &[3, 5, 12, 30], "Much later"),
    // It is about what a node does not do.
    ("mail", 3, &[3, 5, 12, 30], "Even if it is lost"),
    // Weights get that small only after many lost messages.
    ("push-sum", 4, &[3, 5, 12, 30], "A tiny weight"),
];

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn in_the_routine_each_rule_acts() {
    let mut idle = Vec::new();
    for entry in entries() {
        for count in [3, 5, 12, 30] {
            let mut tab = open(&format!("?explore#new {count}"));
            choose(&mut tab, entry);
            tab.give("run 10 rounds; book 8001 Holes; run 10 rounds");
            add_node(&mut tab);
            tab.give(
                "run 10 rounds; freeze 8003; book 8001 Kim; run 4 rounds; thaw 8003; run 6 rounds",
            );
            tab.give("kill 8002; book 8003 Middlemarch; run 20 rounds");
            tab.act(Action::Faults(FaultAction::Split));
            tab.give("book 8001 Ulysses; run 2 rounds; heal; run 10 rounds");

            let history = &tab.model.session.history;
            let replay =
                history.retrace_in_slices(SimTime::ZERO..=history.live_at(), 1_000, &|_| false);
            let acts = replay.trail().unwrap().acts.iter();
            let acted = Vec::from_iter(
                acts.filter(|act| act.layer == entry.layer && act.has_effect())
                    .map(|act| act.by),
            );
            for rule in 1..=entry.rules(replay.choice()).len() as u8 {
                if !acted.contains(&By::Rule(rule)) {
                    idle.push((entry.about.name, rule, count));
                }
            }
        }
    }

    for &(name, rule, _, words) in IDLE_RULES {
        assert!(
            named(name).guide.rules[usize::from(rule) - 1].starts_with(words),
            "{name}"
        );
    }
    let expected = IDLE_RULES
        .iter()
        .flat_map(|&(name, rule, counts, _)| counts.iter().map(move |count| (name, rule, *count)));
    assert_eq!(BTreeSet::from_iter(idle), BTreeSet::from_iter(expected));
}

#[test]
fn routine_rules_stay_marked_and_a_rare_one_lights_up() {
    let mut tab = settled(named("swim"));
    let watch = |tab: &mut Tab| {
        let mut seen = [BTreeSet::new(), BTreeSet::new()];
        for _ in 0..40 {
            tab.give("run 500ms");
            let acting = &tab.model.room.rules.acting;
            seen[0].extend(acting.busy.iter().copied());
            seen[1].extend(acting.lit.iter().copied());
        }
        seen.map(Vec::from_iter)
    };
    assert_eq!(watch(&mut tab), [vec![1, 4], vec![]]);

    click(&mut tab, "kill grace");
    assert_eq!(watch(&mut tab), [vec![1, 2, 3, 4, 5, 6], vec![2, 3, 5, 6]]);
    assert_eq!(watch(&mut tab), [vec![1, 4], vec![]]);
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn rows_have_the_protocols_own_state_in_place_of_counts() {
    for (name, expected) in [
        ("rumor", "2 tries left"),
        ("piggyback", "1 try left"),
        ("median-counter", "counter 1"),
        ("gossipsub", "announcing"),
        ("hyparview", "spare"),
        ("cyclon", "age 1"),
        ("swim", "pinged"),
    ] {
        let mut tab = settled(named(name));
        click(&mut tab, "book ada Holes");
        tab.give("run 2s");
        assert!(
            cards(&tab).iter().all(|card| card.facts.is_empty()),
            "{name}"
        );
        let seen = states_within(&mut tab, 8);
        assert!(seen.contains(expected), "{name}: {seen:?}");
    }

    assert!(states_within(&mut before_grafts(), 5).contains("waiting"));
}

#[test]
fn a_state_ends_when_the_node_stops_or_dies() {
    for name in [
        "rumor",
        "piggyback",
        "median-counter",
        "gossipsub",
        "plumtree",
    ] {
        assert_eq!(states(&settled(named(name))), BTreeSet::new(), "{name}");
    }
    let mut tab = settled(named("cyclon"));
    click(&mut tab, "kill all");
    assert_eq!(states(&tab), BTreeSet::new());
}

#[test]
fn an_objection_is_in_the_log_again_after_another_membership_protocol() {
    let mut tab = settled(named("swim"));
    let config = tab.model.snapshot.choice;
    let objection = "freeze grace; run 6s; thaw grace; run 30s";
    tab.give(&format!(
        "{objection}; protocol flooding over fixed; protocol {config}; run 30s; {objection}"
    ));

    let journal = tab.model.session.run().journal();
    let is_objection = |number: &u64| journal.note(*number) == Some(Note::Objection(1));
    assert_eq!((0..journal.length()).filter(is_objection).count(), 2);
}

#[test]
fn an_objection_is_in_the_log_once_and_raises_the_incarnation() {
    for (name, pause, raised) in [
        ("swim", "6s", "incarnation 1"),
        ("memberlist", "3s", "incarnation 2"),
    ] {
        let mut tab = settled(named(name));
        assert!(
            states_within(&mut tab, 2)
                .iter()
                .all(|state| state == "pinged"),
            "{name}"
        );
        tab.give(&format!("freeze grace; run {pause}; thaw grace; run 30s"));

        let objections = Vec::from_iter(cards(&tab).iter().map(|card| {
            card.log
                .iter()
                .filter(|line| line.outcome == "objects")
                .count()
        }));
        assert_eq!(objections, [0, 1, 0, 0, 0], "{name}");
        assert!(states(&tab).contains(raised), "{name}: {:?}", states(&tab));
    }
}

#[test]
fn a_crdt_shows_its_members_or_its_slots() {
    let mut tab = settled(named("crdt"));
    set(&mut tab, "Data type", "or-set");
    tab.give("run 20 rounds; book ada Holes; run 20 rounds");
    let members = cards(&tab)[1].answer.clone().unwrap().items.listed;
    assert_eq!(members.len(), 6);
    assert!(members.iter().any(|item| item.label == "Dune"));

    set(&mut tab, "Data type", "pn-counter");
    tab.give("run 1s; book ada Kim; run 1s; delete grace; run 20 rounds");
    assert_eq!(Vec::from_iter(states(&tab)), ["+1 −0", "+1 −1", "+2 −0"]);
}

#[test]
fn a_partner_has_lines_and_arrows_only_where_it_brings_news() {
    for name in ["hyparview", "cyclon", "heartbeat"] {
        let mut tab = settled(named(name));
        click(&mut tab, "book ada Holes");
        tab.give("run 20 rounds");
        assert!(
            cards(&tab)[1]
                .log
                .iter()
                .any(|line| line.content == "Holes"),
            "{name}"
        );

        for _ in 0..20 {
            tab.give("run 170ms");
            let run = tab.model.session.run();
            let of_partner = run
                .network()
                .flights_unsorted()
                .filter(|flight| flight.packet.kind().is_of_dissemination());
            for flight in of_partner {
                let logs = cards(&tab).into_iter().flat_map(|card| card.log);
                assert!(
                    logs.into_iter()
                        .all(|line| !line.messages.contains(&flight.number)),
                    "{name}"
                );
                assert!(
                    tab.model
                        .animation
                        .frame()
                        .dots
                        .iter()
                        .all(|dot| dot.number != flight.number),
                    "{name}"
                );
            }
        }
    }
}

#[test]
fn messages_has_the_causes_of_a_delivery() {
    let assert_words = |tab: &mut Tab, expected: &[&str]| {
        tab.give("run 10 rounds");
        tab.act(Action::Stage(StageAction::View(View::Lanes)));
        let words = super::side_views::words(tab).join(" | ");
        assert!(expected.iter().all(|word| words.contains(word)), "{words}");
    };
    assert_words(
        &mut before_grafts(),
        &["I have Holes", "and waits", "graft: send me Holes"],
    );

    for (name, expected) in [
        ("scuttlebutt", "my versions"),
        ("rumor", "I knew that"),
        ("gossipsub", "I have"),
    ] {
        let mut tab = settled(named(name));
        click(&mut tab, "book ada Holes");
        assert_words(&mut tab, &[expected]);
    }
}

#[test]
fn every_option_can_be_changed_in_a_rule_or_under_more() {
    for entry in entries() {
        let mut tab = open("?explore");
        choose(&mut tab, entry);
        let numbers = &tab.model.room.rules.numbers;
        let in_rules = numbers
            .rules
            .iter()
            .flat_map(|(_, pieces)| pieces)
            .filter_map(|piece| match piece {
                RulePiece::Number(number) => Some(number),
                RulePiece::Words(_) => None,
            });
        let more = numbers.more.iter().flat_map(|option| &option.fields);
        let all = Vec::from_iter(in_rules.chain(&numbers.fanout).chain(more));

        for label in entry.guide.labels {
            let has_choice = all
                .iter()
                .any(|number| number.label == *label && number.values.len() > 1);
            assert!(has_choice, "{}: {label}", entry.about.name);
        }
    }
}

#[test]
fn a_profile_brings_its_numbers() {
    let mut tab = settled(named("memberlist"));
    set(&mut tab, "Profile", "wan");
    let suspicion = named("memberlist").option_index("suspicion").unwrap();
    assert_eq!(
        tab.model
            .snapshot
            .choice
            .option(Layer::Membership, suspicion)
            .1,
        6
    );
}

#[test]
fn show_me_keeps_the_visitors_numbers() {
    let entry = named("infect-and-die");
    let shown = |tab: &mut Tab| {
        tab.act(Action::Rules(RulesAction::ShowMe(entry)));
        let snapshot = &tab.model.snapshot;
        (
            snapshot.choice.option(entry.layer, 0).1,
            snapshot.nodes.len(),
            tab.model.session.showcase().is_some(),
        )
    };
    assert_eq!(shown(&mut settled(entry)), (4, 16, true));

    let mut tab = settled(entry);
    set(&mut tab, "Fanout", "2");
    assert_eq!(shown(&mut tab), (2, 16, false));
    assert_eq!(suited_protocol(&tab.model.session), Some(entry));
    tab.act(UNDO);
    assert_eq!(tab.model.snapshot.nodes.len(), 5);
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn every_scenario_opens_with_other_numbers() {
    for entry in entries().filter(|entry| !entry.about.options.is_empty()) {
        let mut tab = open("?explore");
        choose(&mut tab, entry);
        let numbers = tab.model.room.rules.numbers.clone();
        let Some(number) = numbers.more[1..]
            .iter()
            .flat_map(|option| &option.fields)
            .next()
        else {
            continue;
        };
        tab.act(
            number
                .values
                .iter()
                .find(|it| it.value != number.current)
                .unwrap()
                .action
                .clone(),
        );

        tab.act(Action::Rules(RulesAction::ShowMe(entry)));
        assert_eq!(
            tab.model.session.title, "Your numbers",
            "{}",
            entry.about.name
        );
        assert_eq!(tab.model.room.chosen_protocol, Some(entry));
    }
}

/// Plays the replay that the caption offers, and checks that it is the protocol's, and has the node that the offer names.
fn assert_replay(tab: &mut Tab, entry: Entry) {
    let name = entry.about.name;
    let offer = offer(tab);
    assert!(
        matches!(offer.action, Action::Follow(FollowAction::Watch(_))),
        "{name}: {}",
        caption(tab)
    );
    tab.act(offer.action);

    let run = tab.model.session.run();
    let exchange = tab.model.story.subject.tracker.exchange().expect(name);
    assert!(run.now() < exchange.start(), "{name}");
    assert_eq!(exchange.protocol, Some(entry), "{name}");
    let names = tab.model.session.history.current().live().directory();
    let finds = exchange
        .acts
        .iter()
        .filter(|act| entry.layer == Layer::Membership || !act.learned.is_empty());
    let mut labels = finds.map(|act| format!("watch how {} ", names.label(act.node)));
    assert!(
        labels.any(|label| offer.label.to_lowercase().starts_with(&label)),
        "{name}"
    );
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn the_caption_offers_the_replay_of_a_book_a_kill_and_a_join() {
    for entry in entries().filter(|entry| !entry.about.floods && !entry.guide.rules.is_empty()) {
        let mut tab = settled(entry);
        if entry.layer == Layer::Dissemination {
            if tab.model.session.run().news_question() != Question::Average {
                click(&mut tab, "book ada Holes");
                tab.give("run 30 rounds");
                assert_replay(&mut tab, entry);
            }
            continue;
        }

        add_node(&mut tab);
        tab.give("run 10 rounds");
        assert_replay(&mut tab, entry);
        if entry.about.keeps_watch || entry.about.is_connected {
            let mut tab = settled(entry);
            click(&mut tab, "kill grace");
            tab.give("run 30 rounds");
            assert_replay(&mut tab, entry);
            let steps = &tab.model.story.subject.tracker.exchange().unwrap().steps;
            assert!(
                !entry.about.keeps_watch
                    || steps.iter().any(|step| step.phrase.contains("Grace dead")),
                "{steps:?}"
            );
        }
    }
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn otherwise_the_caption_offers_the_protocols_experiment() {
    for entry in entries() {
        let expected = match entry.guide.purpose {
            Purpose::Spread => "new favourite",
            Purpose::Repair => "Split",
            Purpose::Detect => "Kill",
            Purpose::Connect if entry.about.has_partial_views() => "Kill",
            Purpose::Compute | Purpose::Connect => "Add a node",
        };
        let label = offer(&settled(entry)).label;
        assert!(
            entry.about.floods || label.contains(expected),
            "{}: {label}",
            entry.about.name
        );
    }

    let mut tab = settled(named("swim"));
    tab.give("kill grace; run 20 rounds");
    set(&mut tab, "Suspicion timeout", "1");
    assert_eq!(offer(&tab).label, "Kill Barbara, and see who notices");
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn a_replay_plays_even_if_the_way_back_takes_some_frames() {
    let mut tab = open("?explore#new 150");
    choose(&mut tab, named("swim"));
    tab.give("run 20 rounds");
    click(&mut tab, "kill 8002");
    tab.give("run 30 rounds");

    tab.send(Event::Act(offer(&tab).action));
    assert!(tab.model.session.is_seeking());
    assert!(tab.model.session.is_meant_to_play());
}

#[test]
fn a_forecast_follows_the_failure_detector_at_once() {
    for name in ["heartbeat", "phi"] {
        let mut tab = settled(named(name));
        tab.give("freeze barbara; run 20s");
        click(&mut tab, "thaw barbara");
        tab.give("run 5s");
        assert!(!caption(&tab).contains("cannot reach"), "{}", caption(&tab));
    }
}

#[test]
fn sides_that_think_each_other_dead_are_offered_links() {
    for name in ["heartbeat", "swim"] {
        let mut tab = settled(named(name));
        tab.act(Action::Faults(FaultAction::Split));
        tab.give("run 25s");
        tab.give("book ada Kim; run 5s; heal; run 10s");
        assert!(offer(&tab).label.starts_with("Link them"), "{name}");
    }
}

#[test]
fn a_new_number_says_that_it_has_begun_a_new_run() {
    let mut tab = settled(named("infect-and-die"));
    set(&mut tab, "Fanout", "2");
    assert!(
        caption(&tab).contains("“Fanout” is now 2. That needs a new run"),
        "{}",
        caption(&tab)
    );
}

#[test]
fn shorter_rounds_do_not_add_to_those_that_have_passed() {
    let mut tab = settled(named("swim"));
    tab.give("set gossip 500ms; run 1s");
    assert_eq!(tab.model.snapshot.round, 22);
}

#[test]
fn a_share_that_has_dwindled_is_no_division_by_zero() {
    let mut tab = settled(named("push-sum"));
    tab.act(Action::Faults(FaultAction::Split));
    tab.give("run 100s");
    for card in cards(&tab) {
        let detail = card.answer.unwrap().detail;
        assert!(detail.starts_with("Holds almost nothing"), "{detail}");
    }
}

#[test]
fn a_split_is_not_told_as_one_node_that_is_cut_off() {
    let mut tab = settled(named("memberlist"));
    tab.act(Action::Faults(FaultAction::Split));
    tab.give("run 25s");
    assert!(
        caption(&tab).contains("The room is split."),
        "{}",
        caption(&tab)
    );
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn the_caption_names_every_option_that_is_changed() {
    for entry in entries().filter(|entry| entry.layer == Layer::Membership) {
        let mut tab = open("?explore");
        choose(&mut tab, entry);
        let numbers = tab.model.room.rules.numbers.clone();
        for number in numbers
            .more
            .iter()
            .skip(1)
            .flat_map(|option| &option.fields)
        {
            tab.give("run 1s");
            tab.act(
                number
                    .values
                    .iter()
                    .find(|it| it.value != number.current)
                    .unwrap()
                    .action
                    .clone(),
            );
            assert!(
                caption(&tab).starts_with("You set "),
                "{}: {}",
                number.label,
                caption(&tab)
            );
            tab.act(UNDO);
        }
    }
}

#[test]
fn an_overlay_that_has_fallen_apart_is_drawn_so_and_offered_no_kill() {
    let mut tab = settled(named("hyparview"));
    click(&mut tab, "book barbara Kim");
    tab.give("run 10s");
    tab.act(Action::Faults(FaultAction::Split));
    tab.give("run 16s");
    click(&mut tab, "heal");
    assert!(!offer(&tab).label.starts_with("Kill"));
    tab.act(Action::Follow(FollowAction::BookOf(NodeId(8004))));

    let run = tab.model.session.run();
    let ids = run.members().ids();
    let followed = tab.model.room.followed_news.as_ref().unwrap();
    assert!(followed.ways.len() < followed.audience.ways().count());
    assert!(
        followed
            .ways
            .iter()
            .all(|&(from, to)| run.can_tell(ids[from], ids[to]))
    );
}

#[test]
fn a_room_with_riders_says_what_carries_them() {
    for name in ["piggyback", "swim", "memberlist"] {
        let said = settled(named(name)).model.caption().second_line;
        assert!(said.contains("Piggyback carries the books, on"), "{said}");
    }
}

#[test]
fn a_card_that_is_scrolled_into_sight_of_a_playing_room_catches_up_at_once() {
    let mut tab = open("?explore");
    tab.give("new 55");
    tab.act(Action::Cards(CardsAction::Density(Some(Density::Full))));
    tab.act(Action::Cards(CardsAction::InSight(0..2)));
    tab.model.play();
    tab.wait(10_000);

    let stale = cards(&tab).remove(40);
    tab.act(Action::Cards(CardsAction::InSight(39..42)));
    assert_ne!(cards(&tab)[40], stale);
}
