//! Takes the files that a teacher picks or drops on a homework, and reads them one after the other.

use gloo_events::{EventListener, EventListenerOptions, EventListenerPhase};
use wasm_bindgen::JsCast;
use web_sys::File;
use yew::prelude::*;

use crate::components::teaching::homework::marking::{before_marking, marks_page};
use crate::page::action::Action;
use crate::page::marking::Marking;
use crate::teaching::homework::Homework;

use files::Source;

mod files;

#[derive(PartialEq, Properties)]
pub(super) struct MarkingDeskProps {
    pub dispatch: Callback<Action>,
    pub homework: Homework,
    /// The student's side, which is shown until there are files.
    pub children: Html,
}

pub(super) enum MarkingMsg {
    Given(Vec<Source>),
    /// So many files were found in what was given.
    Found(usize),
    Read {
        path: String,
        bytes: Option<Vec<u8>>,
    },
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
        let (link, window) = (
            ctx.link().clone(),
            web_sys::window().expect("a component is on a page"),
        );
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
                let link = ctx.link().clone();
                // The browser draws and takes input while it reads the next file.
                wasm_bindgen_futures::spawn_local(async move {
                    let files = files::unfolded(sources).await;
                    link.send_message(MarkingMsg::Found(files.len()));
                    for file in files {
                        link.send_message(MarkingMsg::Read {
                            path: file.path(),
                            bytes: file.bytes().await,
                        });
                    }
                });
            }
            MarkingMsg::Found(count) => {
                let new = || Marking::new(ctx.props().homework.clone());
                self.marking.get_or_insert_with(new).found += count;
            }
            MarkingMsg::Read { path, bytes } => {
                if let Some(marking) = &mut self.marking {
                    marking.mark(&path, bytes.as_deref());
                }
            }
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let give =
            |files: Vec<File>| MarkingMsg::Given(files.into_iter().map(Source::File).collect());
        let (props, on_files) = (ctx.props(), ctx.link().callback(give));

        match &self.marking {
            Some(marking) => marks_page(&props.dispatch, marking, &on_files),
            None => before_marking(props.children.clone(), &on_files),
        }
    }
}
