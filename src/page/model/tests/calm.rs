//! The parts of the playground that keep it calm: lasting faults, the rules' fold, the last command, and the first rumor's pace.

use super::{Tab, UNDO, open};
use crate::page::action::tests::pressed;
use crate::page::action::{Action, StageAction, View};
use crate::page::command_bar::action::BarAction;
use crate::page::faults::action::FaultAction;
use crate::page::feedback::echo::Echo;
use crate::page::rules::action::RulesAction;
use crate::page::rules::view::RulesFold;
use crate::page::time::action::TimeAction;

fn click(tab: &mut Tab, line: &str) {
    tab.act(pressed(line));
}

fn chips(tab: &Tab) -> Vec<String> {
    tab.model
        .room
        .faults
        .iter()
        .map(|fault| fault.label.clone())
        .collect()
}

#[test]
fn each_lasting_fault_has_a_chip_that_ends_it_alone() {
    let faults = [
        ("loss 10%", "Loss 10%"),
        ("partition ada | grace", "Split"),
        ("cut ada <-> grace", "ada ↔ grace is cut"),
        ("hold ada -> grace", "ada → grace is held"),
        ("latency 3s", "Latency 3s"),
        ("flap ada up 4s down 1s", "flap ada up 4s down 1s"),
    ];
    for (line, label) in faults {
        let mut tab = open("?explore");
        let settings = tab.model.snapshot.settings.clone();
        click(&mut tab, line);
        assert_eq!(chips(&tab), [label]);

        let end = tab.model.room.faults[0].end.clone();
        click(&mut tab, "duplicate 5%");
        tab.act(end);
        assert_eq!(chips(&tab), ["Duplicate 5%"], "{line}");
        click(&mut tab, "duplicate default");
        assert_eq!(tab.model.snapshot.settings, settings, "{line}");
    }
}

#[test]
fn only_a_latency_that_the_visitor_has_chosen_is_a_fault() {
    let mut tab = open("?explore");
    tab.give("set gossip 12s; latency 2s");
    assert_eq!(chips(&tab), [""; 0]);

    click(&mut tab, "latency 3s");
    click(&mut tab, "latency 10ms");
    assert_eq!(tab.model.room.faults[0].end.to_string(), "latency 2s");
    click(&mut tab, "latency 2s");
    assert_eq!(chips(&tab), [""; 0]);
}

#[test]
fn repair_everything_ends_every_fault_in_one_step() {
    let mut tab = open("?explore");
    let before = tab.model.snapshot.clone();
    tab.act(Action::Faults(FaultAction::RepairEverything));
    assert!(tab.model.feedback.echo.refused().is_some());

    for line in [
        "latency 3s",
        "loss 30%",
        "isolate ada",
        "hold grace -> edsger",
        "flap barbara up 4s down 1s",
    ] {
        click(&mut tab, line);
    }
    tab.give("kill grace; freeze leslie; slow ada 1s; drift edsger +10%; lie barbara ttl; run 1s");
    let broken = chips(&tab);

    tab.act(Action::Faults(FaultAction::RepairEverything));
    let snapshot = &tab.model.snapshot;
    assert_eq!(
        (chips(&tab).len(), snapshot.summary.up, &snapshot.settings),
        (0, 5, &before.settings)
    );
    assert!(
        !tab.model
            .snapshot
            .nodes
            .iter()
            .any(|node| node.health.has_faults_by_hand())
    );

    tab.act(UNDO);
    assert_eq!(chips(&tab), broken);
}

#[test]
fn many_nodes_in_a_shape_get_the_ttl_that_they_need() {
    let mut tab = open("?scenario=empty-room");
    click(&mut tab, "set topology line; new 20");
    assert_eq!(tab.model.snapshot.links.len(), 19);
    assert!(tab.model.session.run().settings().ttl() >= 19);

    tab.act(UNDO);
    assert_eq!(
        (
            tab.model.snapshot.nodes.len(),
            tab.model.snapshot.topology.to_string()
        ),
        (0, "random 1".to_owned())
    );
}

#[test]
fn the_rules_fold_where_the_picture_needs_the_space_or_is_hidden() {
    let fold = |tab: &Tab| tab.model.room.rules.fold;
    let mut tab = open("?explore");
    assert_eq!(fold(&tab), RulesFold::OpenIfTheyFit);
    tab.act(Action::Stage(StageAction::Present));
    assert_eq!(fold(&tab), RulesFold::Folded);
    tab.act(Action::Stage(StageAction::Present));
    tab.give("new 8");
    assert_eq!(fold(&tab), RulesFold::Folded);

    tab.act(Action::Stage(StageAction::View(View::Cards)));
    tab.act(Action::Rules(RulesAction::Show(true)));
    assert_eq!(
        (fold(&tab), tab.model.stage.view),
        (RulesFold::Open, View::Both)
    );
    tab.act(Action::Stage(StageAction::View(View::Cards)));
    assert_eq!(fold(&tab), RulesFold::Folded);

    assert_eq!(fold(&open("?embed")), RulesFold::Absent);
}

#[test]
fn a_click_shows_its_command_and_draws_attention_only_if_there_is_more_to_say() {
    let mut tab = open("?explore");
    click(&mut tab, "kill grace");
    assert_eq!(tab.model.feedback.last_line.as_deref(), Some("kill grace"));
    assert!(matches!(tab.model.feedback.echo, Echo::Routine(_)));

    click(&mut tab, "kill grace");
    click(&mut tab, "thaw nobody");
    assert_eq!(tab.model.feedback.last_line.as_deref(), Some("kill grace"));

    click(&mut tab, "new 30");
    assert!(
        matches!(tab.model.feedback.echo, Echo::Done(_)),
        "the TTL has risen"
    );
}

#[test]
fn previews_and_errors_are_announced() {
    let mut tab = open("?explore");
    for line in ["kill grace", "kil grace"] {
        tab.act(Action::Bar(BarAction::Type(line.to_owned())));
        assert!(
            tab.model
                .feedback
                .spoken
                .contains(&*tab.model.feedback.echo.text()),
            "{line}"
        );
    }
}

#[test]
fn only_the_first_rumor_of_the_home_page_is_slowed_down() {
    let seconds = |tab: &Tab| tab.model.session.run().now().as_micros() as f64 / 1e6;
    let heard = |tab: &Tab| {
        tab.model
            .room
            .followed_news
            .as_ref()
            .unwrap()
            .audience
            .heard
    };
    let mut tab = open("");
    tab.wait(2_000);
    assert_eq!(heard(&tab), 1);
    tab.wait(3_000);
    assert!(heard(&tab) < 5);
    tab.wait(3_000);
    assert_eq!(heard(&tab), 5);

    let before = seconds(&tab);
    tab.wait(1_000);
    assert!(seconds(&tab) - before > 0.95);

    let mut tab = open("");
    click(&mut tab, "kill edsger");
    tab.wait(1_000);
    assert!(seconds(&tab) > 0.95);
}

#[test]
fn a_loss_is_not_blamed_for_an_earlier_split() {
    let mut tab = open("?explore");
    tab.give("run 9s");
    tab.act(Action::Faults(FaultAction::Split));
    click(&mut tab, "loss 20%");
    assert_eq!(
        tab.model.caption().headline(),
        "You set loss to 20%. Ada's next book still cannot reach everyone."
    );
}

#[test]
fn a_playing_room_is_announced_once_and_not_from_behind_what_if() {
    let announcements = |address: &str| {
        let mut tab = open(address);
        tab.give("run 12s; book ada Kim");
        while tab.model.is_working() {
            tab.frame();
        }
        tab.act(Action::Time(TimeAction::Play));
        let mut spoken = vec![tab.model.feedback.spoken.clone()];
        for _ in 0..100 {
            tab.wait(200);
            spoken.push(tab.model.feedback.spoken.clone());
        }
        spoken.dedup();
        spoken.split_off(1)
    };

    let in_room = announcements("?explore");
    assert!(
        matches!(&in_room[..], [only] if only.contains("Everyone has heard")),
        "{in_room:?}"
    );
    assert_eq!(announcements("?explore&view=compare"), []);
}

#[test]
fn a_note_ends_when_the_visitor_moves_in_time_but_not_while_a_menu_holds_it() {
    let mut tab = open("?explore");
    tab.model.feedback.notes.push("a note".to_owned());

    tab.act(Action::Time(TimeAction::Wait(true)));
    tab.act(Action::Time(TimeAction::Wait(false)));
    assert_eq!(tab.model.feedback.notes.len(), 1);

    tab.act(Action::Time(TimeAction::StepEvent));
    assert!(tab.model.feedback.notes.is_empty());
}
