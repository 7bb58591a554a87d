//! Puts a run that was made from the open one in its place.

use super::{Remade, named};
use crate::page::feature::{Changed, Cx, Request};
use crate::runs::loader::LoadedRun;
use crate::runs::session::Session;

/// Asks for that. The caption names what the new run could not keep.
pub(crate) fn replace_run(remade: Remade, cx: &mut Cx<'_>) {
    let (edits, set_up) = remade.authors(&cx.session.history);
    let mut session = match LoadedRun::own_recording(&remade.title, &remade.recording, set_up) {
        Ok(run) => Session::opened(run),
        Err(why) => return cx.refuse(why),
    };
    session.story = vec![remade.story];
    session.history.restore_edits(edits);
    session.history.mark_as_own();

    let left_out =
        named(&remade.left_out).map(|names| format!("the new run could not keep {names}"));
    session.notes = Vec::from_iter(left_out.clone());
    cx.ask(Request::Replace(Box::new(session)));
    cx.requests.extend(left_out.map(Request::AddNote));
    cx.changed(Changed::Run);
}
