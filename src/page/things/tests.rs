//! Tests of the menus of things, and of the pointer's reach.

use super::menu::{Menu, Things};
use super::reach::{Anchor, FINGER_REACH, MOUSE_REACH, Outline, nearest};
use super::{Effect, Icon, Thing, ThingAction};
use crate::analysis::snapshot::{CutLinks, Snapshotter, frame};
use crate::draw::geometry::{Area, Spot};
use crate::message::NodeId;
use crate::page::action::Action;
use crate::page::picture::implied_links::implied_links;
use crate::page::toolbar::action::RunAction;
use crate::simulation::Simulation;
use crate::test_support::{give, played};

const ROOM: &str = "set peers 0\nlatency 3s\nnew ada:1\nnew bob:2\nnew cyd:3\nlink ada bob\n";
const ADA: Thing = Thing::Person(NodeId(1));
const LINK: Thing = Thing::Link(NodeId(1), NodeId(2));

fn room(then: &str) -> Simulation {
    played(&format!("{ROOM}{then}"))
}

fn keyboard_menu(run: &Simulation, thing: Thing, allowed: Option<&[ThingAction]>) -> Option<Menu> {
    with_things(run, allowed, |things| things.menu(thing, true))
}

fn with_things<T>(
    run: &Simulation,
    allowed: Option<&[ThingAction]>,
    read: impl Fn(&Things<'_>) -> T,
) -> T {
    let things = Things {
        labels: &[],
        snapshot: &Snapshotter::default().snapshot(run),
        dots: &frame(run, run.now()).dots,
        implied_links: &implied_links(run),
        cuts: &CutLinks::of(run),
        allowed,
        features: super::person::Features {
            has_books: true,
            has_inspector: true,
        },
    };
    read(&things)
}

/// Returns the commands in a thing's menu, after checking that the run accepts each.
fn commands(run: &Simulation, thing: Thing) -> String {
    let mut lines = Vec::new();
    for button in keyboard_menu(run, thing, None)
        .expect("it has a menu")
        .actions
    {
        let actions = match button.effect {
            Effect::Send(action) => vec![action],
            Effect::EditFavourite(_) => Vec::new(),
            Effect::PickPerson(partners) => {
                partners.into_iter().map(|(_, action)| action).collect()
            }
        };
        for action in actions {
            if let Action::Commands(commands) = action {
                let line = crate::command::one_line(commands);
                let mut copy = run.clone();
                line.split("; ").for_each(|part| give(&mut copy, part));
                lines.push(line);
            }
        }
    }
    lines.join(", ")
}

fn nearby(run: &Simulation, thing: Thing, allowed: Option<&[ThingAction]>) -> Vec<Thing> {
    let menu = keyboard_menu(run, thing, allowed).expect("it has a menu");
    menu.nearby.into_iter().map(|(other, _)| other).collect()
}

/// Returns a room with a message in flight, and its number.
fn room_with_message() -> (Simulation, u64) {
    let run = room("run 2500ms");
    let number = frame(&run, run.now()).dots[0].number;
    (run, number)
}

#[test]
fn only_a_running_person_offers_a_new_favourite() {
    for (then, is_offered) in [("", true), ("freeze ada", false), ("kill ada", false)] {
        let menu = keyboard_menu(&room(then), ADA, None).expect("it has a menu");
        let edits = |button: &ThingAction| matches!(button.effect, Effect::EditFavourite(_));
        assert_eq!(menu.actions.iter().any(edits), is_offered, "{then}");
    }
}

#[test]
fn a_person_offers_the_commands_that_its_state_allows() {
    let rest = "isolate ada, flap ada up 4s down 1s, slow ada 300ms, drift ada +10%, lie ada version, delete ada, \
        kill ada; restart ada amnesia, remove ada";
    for (then, frequent) in [
        ("", "freeze ada, kill ada, link ada cyd, gossip ada"),
        ("kill cyd", "freeze ada, kill ada, gossip ada"),
        (
            "protocol mail over everyone",
            "freeze ada, kill ada, gossip ada",
        ),
    ] {
        assert_eq!(
            commands(&room(then), ADA),
            format!("{frequent}, {rest}"),
            "{then}"
        );
    }

    assert_eq!(
        commands(&room("kill ada"), ADA),
        "restart ada, restart ada blank, restart ada amnesia, remove ada"
    );
    assert!(
        commands(&room("freeze ada"), ADA).starts_with("thaw ada, kill ada, link ada cyd, isolate")
    );
    let faulty = commands(&room("slow ada 1s\ndrift ada -5%\nlie ada ttl"), ADA);
    assert!(
        faulty.contains("slow ada off, drift ada 0%, honest ada"),
        "{faulty}"
    );
}

#[test]
fn a_link_offers_the_remedy_for_its_kind_of_cut() {
    for (then, expected) in [
        (
            "",
            "cut ada <-> bob, unlink ada bob, cut ada -> bob, cut bob -> ada",
        ),
        (
            "cut bob -> ada",
            "heal ada <-> bob, unlink ada bob, cut ada -> bob",
        ),
        ("cut ada <-> bob", "heal ada <-> bob, unlink ada bob"),
        ("isolate bob", "heal, unlink ada bob"),
        (
            "cut ada -> bob\npartition ada | bob",
            "heal, unlink ada bob",
        ),
        (
            "kill bob",
            "cut ada <-> bob, cut ada -> bob, cut bob -> ada",
        ),
        (
            "cut ada <-> bob\nflap bob up 1s down 1s\nrun 1500ms",
            "calm 1, heal ada <-> bob, unlink ada bob",
        ),
    ] {
        assert_eq!(commands(&room(then), LINK), expected, "{then}");
    }
}

#[test]
fn a_cut_can_be_reached_where_everyone_knows_everyone() {
    let run = room("protocol mail over everyone\ncut ada <-> bob");

    assert_eq!(
        nearby(&run, ADA, None)
            .iter()
            .filter(|thing| **thing == LINK)
            .count(),
        1
    );
    assert_eq!(commands(&run, LINK), "heal ada <-> bob");
}

#[test]
fn a_message_and_its_link_lead_to_each_other_until_it_is_gone() {
    let (mut run, number) = room_with_message();
    let message = Thing::Message(number);

    assert_eq!(
        commands(&run, message),
        format!("message {number} drop, message {number} delay 2s, message {number} duplicate")
    );
    assert_eq!(nearby(&run, message, None), [LINK]);
    assert!(nearby(&run, LINK, None).contains(&message));

    give(&mut run, &format!("message {number} drop"));
    assert_eq!(keyboard_menu(&run, message, None), None);
}

#[test]
fn a_host_replaces_all_actions() {
    let (run, number) = room_with_message();
    let thing = Thing::Message(number);
    let allowed = [ThingAction {
        thing,
        icon: Icon::Delay,
        label: "Later".to_owned(),
        effect: Effect::Send(Action::Runs(RunAction::FreshSeed)),
    }];
    let actions = |thing| keyboard_menu(&run, thing, Some(&allowed)).map(|menu| menu.actions);

    assert_eq!(actions(thing), Some(allowed.to_vec()));
    assert_eq!(actions(ADA), Some(Vec::new()));
    assert_eq!(actions(Thing::Person(NodeId(3))), None);
    assert_eq!(nearby(&run, ADA, Some(&allowed)), [thing]);
}

#[test]
fn a_finger_hits_the_nearest_thing_within_22_pixels() {
    let message = Thing::Message(1);
    let origin = Spot::at(0.0, 0.0);
    let things = [
        (ADA, Outline::circle(origin, 20.0)),
        (message, Outline::circle(Spot::at(100.0, 0.0), 8.0)),
        (
            LINK,
            Outline {
                axis: (origin, Spot::at(200.0, 0.0)),
                radius: 0.0,
            },
        ),
    ];
    let hit = |x, y, reach| nearest(things.into_iter(), Spot::at(x, y), reach);

    assert_eq!(hit(-42.0, 0.0, FINGER_REACH), Some(ADA));
    assert_eq!(hit(105.0, 20.0, FINGER_REACH), Some(message));
    assert_eq!(hit(120.0, 2.0, FINGER_REACH), Some(LINK));
    assert_eq!(hit(150.0, 22.0, FINGER_REACH), Some(LINK));
    assert_eq!(hit(150.0, 23.0, FINGER_REACH), None);
    assert_eq!(hit(150.0, 22.0, MOUSE_REACH), None);
}

#[test]
fn a_panel_stays_in_the_window_and_clear_of_its_anchor() {
    for (x, y) in [(0.0, 20.0), (390.0, 20.0), (200.0, 400.0), (5.0, 830.0)] {
        for prefers_below in [false, true] {
            let anchor = Anchor {
                at: Spot::at(x, y),
                gap: 10.0,
                prefers_below,
                side_gap: None,
            };
            let corner = anchor.place((300.0, 100.0), (390.0, 844.0));

            assert!(
                (0.0..=90.0).contains(&corner.x) && (0.0..=744.0).contains(&corner.y),
                "{anchor:?}"
            );
            assert!([y - 110.0, y + 10.0].contains(&corner.y), "{anchor:?}");
        }
    }
}

#[test]
fn a_panel_leaves_a_short_link_in_sight_and_stays_near_the_click_on_a_long_one() {
    let top_of_panel = |end_y| {
        let link = Outline {
            axis: (Spot::at(100.0, 100.0), Spot::at(200.0, end_y)),
            radius: 0.0,
        };
        let window = (800.0, 800.0);
        Anchor::beside(link, Some(Spot::at(110.0, 110.0)), window)
            .place((100.0, 100.0), window)
            .y
    };

    assert_eq!([top_of_panel(140.0), top_of_panel(700.0)], [152.0, 170.0]);
}

#[test]
fn a_fault_in_both_directions_counts_once() {
    let mut run = room("cut ada <-> bob\ncut cyd -> ada\nhold cyd <-> bob\nloss 5% ada <-> cyd");
    let faults = Snapshotter::default().snapshot(&run).faults.clone();
    let told: Vec<&str> = faults.iter().map(|fault| &*fault.what).collect();
    assert_eq!(
        told,
        [
            "ada ↔ bob is cut",
            "cyd → ada is cut",
            "bob ↔ cyd is held",
            "loss 5% on ada ↔ cyd"
        ]
    );

    faults
        .iter()
        .for_each(|fault| give(&mut run, &fault.undo.to_string()));
    assert_eq!(*Snapshotter::default().snapshot(&run).faults, []);
}

#[test]
fn a_person_tells_the_links_with_their_faults() {
    let run = room("new dot:4\nlink bob dot\ncut bob -> dot");
    assert_eq!(
        with_things(&run, None, |things| things.links_in_words().join("; ")),
        "linked to bob; linked to ada and dot (cut); no links; linked to bob"
    );
}

#[test]
fn a_panel_covers_no_neighbour_where_there_is_room_and_never_its_own_person() {
    let ring = [
        (210.0, 220.0),
        (360.0, 350.0),
        (300.0, 560.0),
        (120.0, 560.0),
        (60.0, 350.0),
    ]
    .map(|(x, y)| Spot::at(x, y));
    let (width, height) = (300.0, 170.0);

    for (window, covered_max) in [((1_280.0, 720.0), 0), ((390.0, 600.0), 1)] {
        for (index, seat) in ring.into_iter().enumerate() {
            let people = [0, 1, 4].map(|step| Area::around(ring[(index + step) % 5], (70.0, 90.0)));
            let anchor = Anchor::beside(Outline::circle(seat, 24.0), None, (400.0, 800.0));
            let Spot { x: left, y: top } = anchor.place_clear_of(&people, (width, height), window);

            let panel = Area {
                left,
                top,
                width,
                height,
            };
            let covered = people
                .iter()
                .filter(|person| person.overlaps(panel))
                .count();
            assert!(
                covered <= covered_max && !panel.has(seat),
                "{index} in {window:?}: {panel:?}"
            );
        }
    }
}

#[test]
fn a_cut_stays_within_reach_when_its_ends_are_no_peers_any_more() {
    let run = room("cut ada <-> bob\nunlink ada bob");
    assert_eq!(nearby(&run, ADA, None), [LINK]);
    assert_eq!(commands(&run, LINK), "heal ada <-> bob");
}

#[test]
fn a_panel_that_has_no_room_below_its_line_stands_beside_it() {
    let corner =
        |x, y| Anchor::of_line(Spot::at(x, y), 200.0).place((400.0, 300.0), (1_280.0, 720.0));

    assert_eq!(corner(600.0, 100.0), Spot::at(400.0, 112.0));
    assert!(corner(600.0, 500.0).x >= 700.0);
    assert!(corner(1_100.0, 500.0).x + 400.0 <= 1_000.0);
}
