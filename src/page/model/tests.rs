//! Tests that drive the real model in a fake browser.

use crate::page::action::Action;
use crate::page::caption::Caption;
use crate::page::time::action::TimeAction;
use crate::page::toolbar::action::RunAction;
use crate::runs::scenario::SCENARIOS;
use crate::simulation::Status;

use browser::{Browser, Tab};

pub(crate) mod browser;
mod calm;
mod caption_cases;
mod caption_laws;
pub(crate) mod caption_rules;
mod captions;
mod counts;
mod features;
mod figures;
mod files;
mod first_minute;
mod fits;
mod free_play;
mod gossip_page;
mod in_front;
mod keys;
mod leftovers;
mod lessons;
mod navigation;
mod offers;
mod old_news;
mod player;
mod race;
mod remade;
mod remade_laws;
mod rules;
mod runs;
mod seating;
mod side_views;
mod stage;
mod stories;
mod subject;
mod transcripts;
mod undo;
mod visitor;
mod walk;
mod what_if;
mod write;

const UNDO: Action = Action::Time(TimeAction::Undo);
fn open(address: &str) -> Tab {
    Browser::default().open(address)
}

fn scenario(slug: &str) -> Action {
    let index = SCENARIOS.iter().position(|scenario| scenario.slug == slug);
    Action::Runs(RunAction::Scenario(index.expect(slug)))
}

fn caption(tab: &Tab) -> String {
    tab.model.caption().spoken()
}

/// Returns the headline of a caption with its buttons in brackets, after the label of its field if it has one.
pub(crate) fn printed(caption: &Caption) -> String {
    let request = caption
        .steps
        .as_ref()
        .and_then(|steps| steps.request.clone());
    let buttons = caption
        .button
        .iter()
        .chain(&caption.other_button)
        .map(|button| format!("[{}]", button.label));
    let parts = std::iter::once(caption.headline())
        .chain(request)
        .chain(buttons);
    Vec::from_iter(parts).join(" ")
}

fn status(tab: &Tab, port: u16) -> Status {
    let run = tab.model.session.run();
    run.members()
        .get(run.directory().at_port(port))
        .unwrap()
        .status
}
