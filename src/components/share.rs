//! The Share dialog: the run as a link, a QR code, embed code for another page, or a file.

use qrcodegen::{QrCode, QrCodeEcc};
use yew::prelude::*;

use super::widgets::controls::{button, press, small, toggle};
use super::widgets::dialogs::Window;
use super::widgets::toolbar::Toolbar;
use crate::page::action::{Action, Dialog, FileKind};
use crate::scenario::link::{CHARS_MAX, CHARS_SAFE, Extent};

/// The dialog's data.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ShareData {
    /// The link as a full address.
    pub address: String,
    /// The embed code: HTML that shows the run in another page.
    pub frame: String,
    /// Some lines of the scenario have no time yet, so the link leaves them out.
    pub is_open_ended: bool,
    /// The run is compared with another, which the link leaves out.
    pub is_beside_another: bool,
    /// The result of copying, once something was copied.
    pub copied: Option<Result<(), ()>>,
}

const EXTENTS: [(Extent, &str, &str); 3] = [
    (
        Extent::Setup,
        "Set-up",
        "The scenario and the seed, without your commands.",
    ),
    (
        Extent::Commands,
        "With my commands",
        "The scenario with all your commands, past and planned, each at its time. It opens at the start.",
    ),
    (
        Extent::Moment,
        "This moment",
        "The same, but it opens paused at this instant, with the selected node. Later commands are still to come.",
    ),
];

/// The dialog.
pub fn share_dialog(dispatch: &Callback<Action>, extent: Extent, shared: &ShareData) -> Html {
    let kinds = EXTENTS.map(|(other, label, _)| {
        let action = Action::Dialog(Some(Dialog::Share(other)));
        toggle(dispatch, "segment", label, other == extent, Some(action))
    });
    let meaning = EXTENTS.iter().find(|(other, ..)| *other == extent);
    let choice = html! {
        <>
            <Toolbar class="views" label="How much of the run">{ for kinds }</Toolbar>
            { small("note", meaning.map_or("", |(_, _, meaning)| *meaning)) }
        </>
    };
    dialog(dispatch, choice, shared)
}

/// The dialog on the page of a sweep.
pub(crate) fn share_sweep_dialog(dispatch: &Callback<Action>, shared: &ShareData) -> Html {
    let meaning = "The room with all your commands, and this sweep over it. The link computes the same results again.";
    dialog(dispatch, small("note", meaning), shared)
}

/// The link in all its forms, below a `heading` that says what it contains.
fn dialog(dispatch: &Callback<Action>, heading: Html, shared: &ShareData) -> Html {
    let length = shared.address.chars().count();
    let is_long = length > CHARS_SAFE;
    // Some programs limit the whole address, browsers only the part after `#`.
    let is_too_long = shared
        .address
        .rsplit('#')
        .next()
        .is_some_and(|link| link.len() > CHARS_MAX);
    let advice = if is_too_long {
        ". This is too long to open: send the file instead"
    } else if is_long {
        ". Some programs cut links this long: send the file instead"
    } else {
        ""
    };
    html! {
        <Window {dispatch} title="Share">
            { heading }
            <div class="share-link">
                <label class="unseen" for="share-link">{ "Link" }</label>
                <textarea id="share-link" readonly=true rows="3" spellcheck="false" value={shared.address.clone()} />
                <button type="button" class="primary" onclick={press(dispatch, Action::Copy(shared.address.clone()))}>
                    { "Copy link" }
                </button>
            </div>
            { small("note", format!("{length} characters{advice}.")) }
            if shared.is_open_ended {
                { small("note", "Lines after a “run until” have no time yet. They are in the link once the run has got there.") }
            }
            if shared.is_beside_another {
                { small("note", "The link has only this run, not the one it is compared with.") }
            }
            <p class="copied" role="status">{ copy_status(shared) }</p>
            <div class="share-more">
                <div><h3>{ "For phones in the room" }</h3>{ qr_code(&shared.address) }</div>
                <div>
                    <h3>{ "In another page" }</h3>
                    <textarea
                        id="share-frame"
                        readonly=true
                        rows="4"
                        spellcheck="false"
                        aria-label="Embed code"
                        value={shared.frame.clone()}
                    />
                    { button(dispatch, "", "Copy embed code", Action::Copy(shared.frame.clone())) }
                    <h3>{ "As a file" }</h3>
                    <p class="share-files">
                        { button(dispatch, "", "Download recording", Action::Download(FileKind::Recording)) }
                        { button(dispatch, "", "Download scenario", Action::Download(FileKind::Scenario)) }
                    </p>
                    { small("note", "A recording replays the run exactly. A scenario is the same as text that you can \
                        edit. To open a file, drop it on the page, or use the scenario menu.") }
                </div>
            </div>
        </Window>
    }
}

/// The dialog that shows nothing but the QR code.
pub fn code_dialog(dispatch: &Callback<Action>, shared: &ShareData) -> Html {
    html! {
        <Window {dispatch} class="code" title="Scan to open this on your phone">
            { qr_code(&shared.address) }
            if let Some(address) = typed_form(&shared.address) { <p class="code-address">{ address }</p> }
            { button(dispatch, "off-projector", "Copy link", Action::Copy(shared.address.clone())) }
            <p class="copied" role="status">{ copy_status(shared) }</p>
        </Window>
    }
}

/// Returns an address as people type it, unless it contains a run or a file.
fn typed_form(address: &str) -> Option<&str> {
    (!address.contains('#')).then(|| address.strip_prefix("https://").unwrap_or(address))
}

fn copy_status(shared: &ShareData) -> &'static str {
    match shared.copied {
        None => "",
        Some(Ok(())) => "Copied.",
        Some(Err(())) => {
            "This browser does not allow copying. Select the text and copy it yourself."
        }
    }
}

/// A link as a QR code, if it fits in one.
fn qr_code(address: &str) -> Html {
    let Ok(code) = QrCode::encode_text(address, QrCodeEcc::Low) else {
        return small(
            "note",
            "The link is too long for a QR code. Send the file instead.",
        );
    };
    let size = code.size();
    let mut path = String::new();
    for y in 0..size {
        for x in (0..size).filter(|x| code.get_module(*x, y)) {
            path.push_str(&format!("M{x} {y}h1v1h-1z"));
        }
    }
    // Scanners need the quiet zone around a code, and dark on light whatever the theme.
    let view = format!("-4 -4 {0} {0}", size + 8);
    html! {
        <svg class="qr" viewBox={view} role="img" aria-label="The link as a QR code" shape-rendering="crispEdges">
            <rect class="qr-light" x="-4" y="-4" width="100%" height="100%" />
            <path class="qr-dark" d={path} />
        </svg>
    }
}
