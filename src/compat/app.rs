//! The released root component, which passes its messages on to the page.

use std::cell::RefCell;
use std::rc::Rc;

use web_sys::{File, KeyboardEvent};
use yew::prelude::*;

use crate::app::{Page, PageMsg};
use crate::page::action::Action;
use crate::page::model::Event;

/// The messages of the app component.
#[derive(Debug)]
pub enum Msg {
    /// A user's action.
    Act(Action),
    /// An animation frame, with its time in milliseconds.
    Frame(f64),
    /// A key was pressed while the app was busy.
    Key(KeyboardEvent),
    /// The window's size, the system's theme or its reduced-motion setting changed, or another tab has stored a win.
    System,
    /// A file was chosen.
    Picked(File),
    /// A file of that name was read, or the reason why not.
    Read(String, Result<Vec<u8>, String>),
    /// A file of that name was saved, or the reason why not.
    Saved(String, Result<(), String>),
    /// Whether copying to the clipboard succeeded.
    Copied(bool),
    /// The address changed: its part from `#` on, or nothing if the browser went to another entry of its history.
    Address(String),
    /// Nothing has changed for a while.
    Settle,
}

/// The root component.
pub struct App {
    mailbox: Rc<RefCell<Mailbox>>,
}

/// The way to the page, and the messages that have come before it was mounted.
#[derive(Default)]
struct Mailbox {
    page: Option<Callback<PageMsg>>,
    early: Vec<PageMsg>,
}

impl Component for App {
    type Message = Msg;
    type Properties = ();

    fn create(_: &Context<Self>) -> Self {
        Self {
            mailbox: Rc::default(),
        }
    }

    fn update(&mut self, _: &Context<Self>, msg: Msg) -> bool {
        let msg = match msg {
            Msg::Act(action) => action.into(),
            Msg::Frame(now_ms) => Event::Frame(now_ms).into(),
            Msg::Key(event) => PageMsg::Key(event),
            Msg::System => Event::System.into(),
            Msg::Picked(file) => PageMsg::Picked(file),
            Msg::Read(name, bytes) => Event::Read(name, bytes).into(),
            Msg::Saved(name, outcome) => Event::Saved(name, outcome).into(),
            Msg::Copied(is_copied) => Event::Copied(is_copied).into(),
            Msg::Address(hash) => Event::Address(hash).into(),
            Msg::Settle => Event::Settle.into(),
        };

        let mut mailbox = self.mailbox.borrow_mut();
        match &mailbox.page {
            Some(page) => page.emit(msg),
            None => mailbox.early.push(msg),
        }
        false
    }

    fn view(&self, _: &Context<Self>) -> Html {
        let mailbox = Rc::clone(&self.mailbox);
        let on_mount = move |page: Callback<PageMsg>| {
            let mut mailbox = mailbox.borrow_mut();
            for msg in mailbox.early.drain(..) {
                page.emit(msg);
            }
            mailbox.page = Some(page);
        };
        html! { <Page {on_mount} /> }
    }
}
