//! The released lists of actions on a node.

use crate::components::widgets::lucide;
use crate::display::snapshot::{NodeView, Status};
use crate::page::action::{Action, BarAction, Tab};
use crate::page::things::person::{freeze_or_thaw_command, kill_or_restart_command};

/// An action on a node, with the label and the icon of its button. Its names are public API.
#[derive(Clone, Debug, PartialEq)]
pub struct NodeAction {
    /// The button's focus slot, its attribute `data-place`: the button that replaces a pressed one has the same slot, and gets the focus.
    pub place: &'static str,
    /// The button's label.
    pub label: &'static str,
    /// The path of the icon on a small button.
    pub sign: &'static str,
    /// The action.
    pub action: Action,
}

fn node_action(
    focus_slot: &'static str,
    label: &'static str,
    icon_path: &'static str,
    action: Action,
) -> NodeAction {
    NodeAction {
        place: focus_slot,
        label,
        sign: icon_path,
        action,
    }
}

/// Returns the action that puts a line into the command bar, for the user to finish.
fn prefill_action(command: &str) -> Action {
    Action::Bar(BarAction::Fill(format!("watercooler {command}")))
}

/// Returns the most frequent actions. The opposite of each takes its place.
#[must_use]
pub fn frequent_actions(node: &NodeView) -> Vec<NodeAction> {
    let freeze_or_thaw = Action::Command(freeze_or_thaw_command(node));
    let kill_or_restart = Action::Command(kill_or_restart_command(node));

    match node.status {
        Status::Up => vec![
            node_action("freeze", "Freeze", lucide::SNOWFLAKE, freeze_or_thaw),
            node_action("kill", "Kill", lucide::POWER, kill_or_restart),
        ],
        Status::Frozen => vec![
            node_action("freeze", "Thaw", lucide::FLAME, freeze_or_thaw),
            node_action("kill", "Kill", lucide::POWER, kill_or_restart),
        ],
        Status::Dead => vec![node_action(
            "kill",
            "Restart",
            lucide::POWER,
            kill_or_restart,
        )],
    }
}

/// Returns the actions that a node's state allows, except those for faults. Sending a message and removing the node are last, which the
/// menu relies on.
#[must_use]
pub fn general_actions(node: &NodeView) -> Vec<NodeAction> {
    let name = &node.name;
    let command = |command_name| Action::Command(format!("{command_name} {name}"));
    let mut actions = frequent_actions(node);
    if node.status == Status::Dead {
        let restart_blank = Action::Command(format!("restart {name} blank"));
        actions.push(node_action(
            "blank",
            "Restart blank",
            lucide::CIRCLE,
            restart_blank,
        ));
    } else {
        let book = prefill_action(&format!("book {name} \""));
        let link = prefill_action(&format!("link {name} "));
        let open_send_tab = Action::Tab(Tab::Send);
        actions.extend([
            node_action("book", "New favourite…", lucide::BOOK, book),
            node_action("delete", "Delete favourite", lucide::X, command("delete")),
            node_action("link", "Link to…", lucide::LINK, link),
            node_action("isolate", "Isolate", lucide::SCISSORS, command("isolate")),
            node_action("send", "Send a message…", lucide::MAIL, open_send_tab),
        ]);
    }
    let remove = node_action("remove", "Remove for good", lucide::X, command("remove"));
    actions.push(remove);
    actions
}

/// Returns the actions that cause a fault in a node, or repair it.
#[must_use]
pub fn fault_actions(node: &NodeView) -> Vec<NodeAction> {
    let name = &node.name;
    let command =
        |command_name, arguments| Action::Command(format!("{command_name} {name}{arguments}"));
    let drift = prefill_action(&format!("drift {name} +10%"));
    let flap = prefill_action(&format!("flap {name} up 4s down 1s"));
    vec![
        match &*node.health.slow {
            "off" => node_action(
                "slow",
                "Slow down",
                lucide::PAUSE,
                command("slow", " 300ms"),
            ),
            _ => node_action(
                "slow",
                "No longer slow",
                lucide::PLAY,
                command("slow", " off"),
            ),
        },
        match node.health.lie {
            "" => node_action(
                "lie",
                "Make it lie",
                lucide::TRIANGLE_ALERT,
                command("lie", " version"),
            ),
            _ => node_action(
                "lie",
                "Make it honest",
                lucide::CHECK,
                command("honest", ""),
            ),
        },
        node_action("drift", "Wrong clock…", lucide::ROTATE_CCW, drift),
        node_action("flap", "Make its connection flap…", lucide::SCISSORS, flap),
    ]
}
