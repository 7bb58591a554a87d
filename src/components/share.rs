//! The Share dialog: the run as a link, a QR code, embed code for another page, or a file.

use qrcodegen::{QrCode, QrCodeEcc};
use yew::prelude::*;

use super::widgets::controls::{button, folded_section, paragraph, send_on_click, toggle_button};
use super::widgets::dialogs::ModalDialog;
use super::widgets::help::manual_link;
use super::widgets::toolbar::Toolbar;
use crate::page::action::{Action, Dialog};
use crate::page::place::is_local;
use crate::page::share::ShareData;
use crate::page::share::action::{FileKind, ShareAction};
use crate::runs::link::{CHARS_MAX, CHARS_SAFE, Extent};

/// The width of the empty border that scanners need around a QR code, in modules.
const QUIET_ZONE: i32 = 4;

/// How much of the run a link can contain, with the label and the explanation of each choice.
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
        "The scenario with all your commands. It opens paused at this instant, with the selected node. Later commands are still to come.",
    ),
];

/// The dialog.
pub(crate) fn share_dialog(dispatch: &Callback<Action>, extent: Extent, share: &ShareData) -> Html {
    let extent_buttons = EXTENTS.map(|(option, label, _)| {
        let action = Action::Dialog(Some(Dialog::Share(option)));
        toggle_button(dispatch, "segment", label, option == extent, Some(action))
    });
    let chosen_entry = EXTENTS.iter().find(|(option, ..)| *option == extent);
    let explanation = chosen_entry.map_or("", |(_, _, explanation)| *explanation);
    let extent_choice = folded_section(
        "What the link opens",
        html! {
            <>
                <Toolbar class="views" label="How much of the run">{ for extent_buttons }</Toolbar>
                { paragraph("note", "Bookmarks are left out.") }
            </>
        },
    );
    link_dialog(
        dispatch,
        paragraph("note", explanation),
        html! { <>{ run_files(dispatch) }{ extent_choice }</> },
        share,
    )
}

/// The dialog on the page of a sweep.
pub(crate) fn share_sweep_dialog(dispatch: &Callback<Action>, share: &ShareData) -> Html {
    let explanation = "The room with all your commands, and this sweep over it. The link computes the same results again.";
    link_dialog(
        dispatch,
        paragraph("note", explanation),
        run_files(dispatch),
        share,
    )
}

/// The dialog on a screen that has nothing to do with the playground's room.
pub(crate) fn share_screen_dialog(
    dispatch: &Callback<Action>,
    subject: &str,
    share: &ShareData,
) -> Html {
    let explanation = format!("The link opens {subject}.");
    link_dialog(
        dispatch,
        paragraph("note", explanation),
        Html::default(),
        share,
    )
}

/// The buttons that save the run.
fn run_files(dispatch: &Callback<Action>) -> Html {
    let files = html! {
        <>
            <p class="share-files">
                { button(dispatch, "", "Download recording", Action::Share(ShareAction::Download(FileKind::Recording))) }
                { button(dispatch, "", "Download scenario", Action::Share(ShareAction::Download(FileKind::Scenario))) }
            </p>
            { paragraph("note", "A recording replays the run exactly. A scenario is the same as text that you can \
                edit. To open a file, drop it on the page, or use the scenario menu.") }
        </>
    };
    folded_section("As a file", files)
}

/// The link, below an `intro` that says what it contains. Its other forms are folded, and `more_folds` follow them.
fn link_dialog(
    dispatch: &Callback<Action>,
    intro: Html,
    more_folds: Html,
    share: &ShareData,
) -> Html {
    let length = share.address.chars().count();
    // Some programs limit the whole address.
    let is_long = length > CHARS_SAFE;
    // Browsers limit only the part after `#`.
    let is_too_long = share
        .address
        .rsplit('#')
        .next()
        .is_some_and(|fragment| fragment.len() > CHARS_MAX);
    let advice = if is_too_long {
        Some("This is too long to open")
    } else {
        is_long.then_some("Some programs cut links this long")
    };
    let embed_code = html! {
        <>
            <textarea
                id="share-frame"
                readonly=true
                rows="4"
                spellcheck="false"
                aria-label="Embed code"
                value={share.frame.clone()}
            />
            { button(dispatch, "", "Copy embed code", Action::Share(ShareAction::Copy(share.frame.clone()))) }
        </>
    };
    html! {
        <ModalDialog {dispatch} class="sharing" title="Share">
            { intro }
            <div class="share-link">
                <label class="unseen" for="share-link">{ "Link" }</label>
                <textarea id="share-link" readonly=true rows="2" spellcheck="false" value={share.address.clone()} />
                <button
                    type="button"
                    class="primary"
                    onclick={send_on_click(dispatch, Action::Share(ShareAction::Copy(share.address.clone())))}
                >
                    { "Copy link" }
                </button>
            </div>
            if let Some(advice) = advice {
                { paragraph("note", format!("{length} characters. {advice}: send the file instead.")) }
            }
            if share.is_open_ended {
                { paragraph("note", "Lines after a “run until” have no time yet. They are in the link once the run has got there.") }
            }
            if share.is_beside_another {
                { paragraph("note", "The link has only this run, not the one it is compared with.") }
            }
            <p
                class="copied"
                role="status"
            >
                { copy_status(share) }
            </p>
            { folded_section("For phones in the room", html! { <>{ qr_code(&share.address) }{ local_warning(&share.address) }</> }) }
            { folded_section("In another page", embed_code) }
            { more_folds }
        </ModalDialog>
    }
}

/// The dialog that shows nothing but the QR code.
pub(crate) fn qr_code_dialog(dispatch: &Callback<Action>, share: &ShareData) -> Html {
    code_dialog(dispatch, Html::default(), share)
}

/// The dialog in a puzzle. Once the user has a solution, the link can have it too.
pub(crate) fn share_puzzle_dialog(
    dispatch: &Callback<Action>,
    has_solution: bool,
    is_solution_chosen: bool,
    share: &ShareData,
) -> Html {
    let segment = |label, is_on, dialog| {
        toggle_button(
            dispatch,
            "segment",
            label,
            is_on,
            Some(Action::Dialog(Some(dialog))),
        )
    };
    let choice = html! {
        if has_solution {
            <Toolbar class="views" label="What to share">
                { segment("My solution", is_solution_chosen, Dialog::Share(Extent::Commands)) }
                { segment("The puzzle", !is_solution_chosen, Dialog::Code) }
            </Toolbar>
        }
    };
    code_dialog(dispatch, choice, share)
}

/// The QR code, below a `choice` of what it contains.
fn code_dialog(dispatch: &Callback<Action>, choice: Html, share: &ShareData) -> Html {
    html! {
        <ModalDialog {dispatch} class="code" title="Scan to open this on your phone">
            { choice }
            { local_warning(&share.address) }
            { qr_code(&share.address) }
            if let Some(address) = typeable_address(&share.address) { <p class="code-address">{ address }</p> }
            { button(dispatch, "", "Copy link", Action::Share(ShareAction::Copy(share.address.clone()))) }
            <p class="copied" role="status">{ copy_status(share) }</p>
        </ModalDialog>
    }
}

/// The QR code beside the first screen of a plan.
pub(crate) fn invitation(address: &str) -> Html {
    html! {
        <aside class="invitation" aria-label="For phones">
            { qr_code(address) }
            if is_local(address) {
                <p class="code-warning">
                    { manual_link("manual-teachers.html#phones", "Phones cannot reach this address") }
                </p>
            } else {
                <p>{ "Scan to open this on your phone" }</p>
            }
        </aside>
    }
}

/// The warning beside the QR code of an address that only this computer can open.
fn local_warning(address: &str) -> Html {
    html! {
        if is_local(address) {
            <p class="code-warning" role="note">
                { "Phones cannot reach this address: it works only on this computer. Open the page from a web host or " }
                { manual_link("manual-teachers.html#phones", "serve it to your network") }
                { "." }
            </p>
        }
    }
}

/// Returns the address of this page with other options.
pub(super) fn address_with(options: &str) -> String {
    let here = web_sys::window()
        .and_then(|window| window.location().href().ok())
        .unwrap_or_default();
    format!(
        "{}?{options}",
        here.split(['?', '#']).next().unwrap_or_default()
    )
}

/// Returns an address as people type it, unless it contains a run or a file.
pub(super) fn typeable_address(address: &str) -> Option<&str> {
    (!address.contains('#')).then(|| address.strip_prefix("https://").unwrap_or(address))
}

/// Returns the sentence that says whether copying has worked.
fn copy_status(share: &ShareData) -> &'static str {
    match share.copied {
        None => "",
        Some(Ok(())) => "Copied.",
        Some(Err(())) => {
            "This browser does not allow copying. Select the text and copy it yourself."
        }
    }
}

/// A link as a QR code, if it fits in one. It is dark on light in every theme, as scanners need it.
pub(super) fn qr_code(address: &str) -> Html {
    let Ok(code) = QrCode::encode_text(address, QrCodeEcc::Low) else {
        return paragraph(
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

    let view_box = format!("-{QUIET_ZONE} -{QUIET_ZONE} {0} {0}", size + 2 * QUIET_ZONE);
    html! {
        <svg class="qr" viewBox={view_box} role="img" aria-label="The link as a QR code" shape-rendering="crispEdges">
            <rect
                class="qr-light"
                x={(-QUIET_ZONE).to_string()}
                y={(-QUIET_ZONE).to_string()}
                width="100%"
                height="100%"
            />
            <path class="qr-dark" d={path} />
        </svg>
    }
}
