//! Takes the files that a teacher picks or drops on a homework, and reads them one after the other.

use gloo_events::{EventListener, EventListenerOptions, EventListenerPhase};
use wasm_bindgen::JsCast;
use web_sys::File;
use yew::html::Scope;
use yew::prelude::*;

use super::waker::next_task;
use crate::components::homework::marking::{marks_page, students_page};
use crate::page::action::Action;
use crate::page::homework::action::HomeworkAction;
use crate::page::homework::marking::Marking;
use crate::teaching::homework::Homework;
use crate::teaching::homework::files::{GivenFile, unpacked};

use files::Source;

mod files;

#[derive(PartialEq, Properties)]
pub(super) struct MarkingDeskProps {
    pub dispatch: Callback<Action>,
    pub homework: Homework,
    pub is_open: bool,
    /// The student's side, which is shown otherwise.
    pub children: Html,
}

pub(super) enum MarkingMsg {
    Given(Vec<Source>),
    /// So many files were found in what was given.
    Found(usize),
    Read(GivenFile),
}

pub(super) struct MarkingDesk {
    /// `None` before the teacher has given anything.
    marking: Option<Marking>,
    _drop_listener: EventListener,
}

impl Component for MarkingDesk {
    type Message = MarkingMsg;
    type Properties = MarkingDeskProps;

    fn create(ctx: &Context<Self>) -> Self {
        let link = ctx.link().clone();
        let window = web_sys::window().expect("a component is on a page");
        // Before the app, which would open the first file.
        let options = EventListenerOptions {
            phase: EventListenerPhase::Capture,
            passive: false,
        };
        let _drop_listener =
            EventListener::new_with_options(&window, "drop", options, move |event| {
                let sources = event
                    .unchecked_ref::<DragEvent>()
                    .data_transfer()
                    .map(|data| files::dropped(&data));
                if let Some(sources) = sources.filter(|sources| !sources.is_empty()) {
                    event.prevent_default();
                    link.send_message(MarkingMsg::Given(sources));
                }
            });

        Self {
            marking: None,
            _drop_listener,
        }
    }

    fn update(&mut self, ctx: &Context<Self>, msg: MarkingMsg) -> bool {
        match msg {
            MarkingMsg::Given(sources) => {
                ctx.props()
                    .dispatch
                    .emit(Action::Homework(HomeworkAction::Mark));
                wasm_bindgen_futures::spawn_local(read(sources, ctx.link().clone()));
            }
            MarkingMsg::Found(count) => {
                let new = || Marking::new(ctx.props().homework.clone());
                self.marking.get_or_insert_with(new).found += count;
            }
            MarkingMsg::Read(file) => {
                if let Some(marking) = &mut self.marking {
                    marking.mark(file);
                }
            }
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let give =
            |files: Vec<File>| MarkingMsg::Given(files.into_iter().map(Source::File).collect());
        let props = ctx.props();
        let on_files = ctx.link().callback(give);

        if props.is_open {
            marks_page(
                &props.dispatch,
                &props.homework,
                self.marking.as_ref(),
                &on_files,
            )
        } else {
            students_page(&props.dispatch, props.children.clone())
        }
    }
}

/// Sends the files to the desk, one by one.
async fn read(sources: Vec<Source>, desk: Scope<MarkingDesk>) {
    let sources = files::unfolded(sources).await;
    desk.send_message(MarkingMsg::Found(sources.len()));

    for source in sources {
        let inside = unpacked(&source.path(), source.bytes().await);
        desk.send_message(MarkingMsg::Found(inside.len() - 1));
        for file in inside {
            desk.send_message(MarkingMsg::Read(file));
            next_task().await;
        }
    }
}
