//! The root component: the shell between the browser and the page's model.
//!
//! It turns what happens in the browser into the model's events (`listeners`), lets the model read the browser (`env`), carries out the
//! effects that the model returns, and draws it (`markup`).

use std::rc::Rc;

use gloo_events::EventListener;
use gloo_render::{AnimationFrame, request_animation_frame};
use gloo_timers::callback::Timeout;
use web_sys::{File, KeyboardEvent};
use yew::prelude::*;

use crate::base::text::printable;
use crate::components::essay;
use crate::components::widgets::picture_controls::PictureControls;
use crate::page::action::Action;
use crate::page::command_bar::action::BarAction;
use crate::page::env::{Effect, Env, Stopwatch};
use crate::page::keyboard::KeyMeaning;
use crate::page::model::{Event, Model};
use crate::runs::loader::check_size;

use browser::document;
use env::BrowserEnv;
use waker::Waker;

mod browser;
mod env;
mod focus;
mod listeners;
mod marking;
mod markup;
mod waker;
mod workers;

/// Mounts the page. A panic's message is passed to static/stopped.js, because this module can show
/// nothing after it.
pub(crate) fn mount() {
    if browser::has("[data-figure]") && !browser::has("#app") {
        return mount_figures();
    }

    yew::set_custom_panic_hook(Box::new(|panic| {
        browser::store_for_crash("panic", &panic.to_string());
    }));
    let root = document()
        .get_element_by_id("app")
        .expect("index.html has a place for the app");
    yew::Renderer::<Page>::with_root(root).render();
}

/// Mounts the figures of *How gossip works*, a page of the manual, over their stills.
fn mount_figures() {
    let env: Rc<dyn Env> = Rc::new(BrowserEnv::new());
    let start_stopwatch = Callback::from(move |()| Stopwatch::start(&env));
    let root = |name: &str| {
        document()
            .query_selector(&format!("[data-figure={name}]"))
            .ok()?
    };
    essay::mount(root, &start_stopwatch);
}

/// The messages of the root component.
pub(crate) enum PageMsg {
    /// An event that the model takes as it is.
    Model(Event),
    /// A key was pressed while the page was busy.
    Key(KeyboardEvent),
    /// A file was chosen.
    Picked(File),
    /// Long work can go on before the next frame: a worker has answered, or the tab is hidden.
    Wake,
    /// The picture's controls have changed, or the picture has gone.
    Picture(Option<PictureControls>),
}

impl From<Event> for PageMsg {
    fn from(event: Event) -> Self {
        Self::Model(event)
    }
}

impl From<Action> for PageMsg {
    fn from(action: Action) -> Self {
        Self::Model(Event::Act(action))
    }
}

/// The root component.
pub(crate) struct Page {
    model: Model,
    env: Rc<BrowserEnv>,
    dispatch: Callback<Action>,
    /// The picture's controls, for the toolbar.
    picture: Option<PictureControls>,
    focus: focus::FocusKeeper,
    waker: Rc<Waker>,
    // These end when they are dropped.
    next_frame: Option<AnimationFrame>,
    settling: Option<Timeout>,
    /// Makes the browser ask before the page is closed.
    leave_guard: Option<EventListener>,
    _listeners: Vec<EventListener>,
}

impl Component for Page {
    type Message = PageMsg;
    type Properties = ();

    fn create(ctx: &Context<Self>) -> Self {
        let env = Rc::new(BrowserEnv::new());
        let link = ctx.link().clone();
        let waker = Rc::new(Waker::new(move || link.send_message(PageMsg::Wake)));
        env.workers.borrow_mut().waker = Rc::downgrade(&waker);

        let model = Model::new(env.clone());
        let mut page = Self {
            _listeners: listeners::listen(ctx, model.mode.is_embedded),
            model,
            env,
            dispatch: ctx.link().callback(PageMsg::from),
            picture: None,
            focus: focus::FocusKeeper::new(),
            waker,
            next_frame: None,
            settling: None,
            leave_guard: None,
        };
        page.follow_model(ctx, true);
        page
    }

    fn update(&mut self, ctx: &Context<Self>, msg: PageMsg) -> bool {
        let has_new_controls = matches!(msg, PageMsg::Picture(_));
        let event = self.take_message(ctx, msg);
        let has_changed = event.is_some_and(|event| self.model.update(event));
        self.follow_model(ctx, has_changed);
        has_changed || has_new_controls
    }

    fn rendered(&mut self, _: &Context<Self>, _is_first: bool) {
        self.focus.keep();
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        self.view_root(ctx)
    }
}

impl Page {
    /// Turns a message from the browser into an event for the model, if there is one. A chosen file only starts to be read.
    fn take_message(&mut self, ctx: &Context<Self>, msg: PageMsg) -> Option<Event> {
        match msg {
            PageMsg::Model(event) => {
                if matches!(event, Event::Frame(_)) {
                    self.next_frame = None;
                }
                Some(event)
            }
            PageMsg::Key(event) => self.take_key(&event).map(Event::Act),
            // The content comes later, as `Event::Read`.
            PageMsg::Picked(file) => read_file(ctx, &file)
                .err()
                .map(|why| Event::Act(Action::Bar(BarAction::Refuse(why)))),
            PageMsg::Wake if self.model.is_busy() => self.env.now_ms().map(Event::Frame),
            PageMsg::Wake => None,
            PageMsg::Picture(controls) => {
                self.picture = controls;
                None
            }
        }
    }

    /// Carries out the model's effects, and brings the browser in line with its state: workers, the next frame and the busy mark, and
    /// if the model `has_changed` also the title and the question before leaving.
    fn follow_model(&mut self, ctx: &Context<Self>, has_changed: bool) {
        for effect in self.model.take_effects() {
            self.carry_out(ctx, effect);
        }

        if has_changed {
            browser::set_title(&self.model.route.title(&self.model.session));
            self.update_leave_guard();
        }

        if !self.model.is_working() {
            self.env.workers.borrow_mut().close();
        }
        if self.model.needs_frame() && self.next_frame.is_none() {
            self.request_frame(ctx);
        }

        let is_busy = self.model.is_busy();
        if is_busy && document().hidden() && !self.env.workers.borrow().awaits_answer() {
            self.waker.wake();
        }
        // End-to-end tests wait for such work, instead of a fixed time.
        browser::mark_root("data-busy", is_busy);
    }

    /// Makes the browser ask before it closes the page, for as long as the user has something to lose.
    fn update_leave_guard(&mut self) {
        if !self.model.features.has_something_to_lose() {
            self.leave_guard = None;
        } else if self.leave_guard.is_none() {
            self.leave_guard = Some(browser::ask_before_leaving());
        }
    }

    /// Asks the browser for one animation frame, which arrives as [`Event::Frame`].
    fn request_frame(&mut self, ctx: &Context<Self>) {
        let link = ctx.link().clone();
        self.next_frame = Some(request_animation_frame(move |now_ms| {
            link.send_message(Event::Frame(now_ms));
        }));
    }

    /// Does in the browser what one effect of the model asks for. An outcome, such as that of a download, comes back as a [`PageMsg`].
    fn carry_out(&mut self, ctx: &Context<Self>, effect: Effect) {
        let link = ctx.link().clone();
        match effect {
            Effect::Focus(id) => browser::focus(id),
            Effect::Restyle => {
                browser::restyle(&self.model.appearance, self.model.mode.is_presenting);
            }
            Effect::ReplaceLink(link) => browser::write_hash(&link),
            Effect::ReplaceQuery(query) => browser::write_query(&query),
            Effect::PushEntry { query, link } => {
                browser::push_address(&query, &link);
                browser::scroll_to_top();
            }
            Effect::MarkEntry(room) => browser::set_room_of_entry(room),
            Effect::SettleAfter(ms) => {
                // This drops the previous timer, which cancels it.
                self.settling =
                    ms.map(|ms| Timeout::new(ms, move || link.send_message(Event::Settle)));
            }
            Effect::Download {
                name,
                media_type,
                text,
            } => {
                let outcome = browser::download(&name, media_type, &text);
                link.send_message(Event::Saved(name, outcome));
            }
            Effect::DownloadPng { name, svg, size } => {
                browser::download_pixels(name.clone(), &svg, size, move |outcome| {
                    link.send_message(Event::Saved(name, outcome));
                });
            }
            Effect::Copy(text) => browser::copy(&text, move |is_copied| {
                link.send_message(Event::Copied(is_copied));
            }),
            Effect::AskForFile => browser::click("open-file"),
            Effect::LoadEditor => browser::load_editor(),
            Effect::KeepForCrash(link) => browser::store_for_crash("link", &link),
            Effect::Report {
                time_us,
                agreement,
                messages,
            } => browser::report(time_us, agreement, messages),
        }
    }

    /// Returns the action of a key press, and then prevents the browser's default. A key that starts a command moves the focus to the
    /// command bar instead, if it can.
    fn take_key(&self, event: &KeyboardEvent) -> Option<Action> {
        let action = match self.model.keyboard().key(&browser::key_press(event))? {
            KeyMeaning::Act(action) => action,
            KeyMeaning::Type {
                replaces_line,
                otherwise,
            } => {
                if browser::focus_field("command-input", replaces_line) {
                    // The browser goes on to type the key into the field.
                    return None;
                }
                otherwise
            }
        };
        event.prevent_default();
        Some(action)
    }

    /// Returns what Escape does on the stage, unless a panel that the model does not know of takes the key.
    fn escape_from_stage(&self, event: &KeyboardEvent) -> Option<Action> {
        let action = self
            .model
            .keyboard()
            .escape_from_stage(browser::focus_of(event))?;
        if browser::has(".popover[open], .thing-actions, .thing-note:not(.with-undo)") {
            return None;
        }
        Some(action)
    }
}

/// Starts to read a file, or says why not.
fn read_file(ctx: &Context<Page>, file: &File) -> Result<(), String> {
    let name = printable(&file.name()).into_owned();
    check_size(&name, file.size() as u64)?;

    let link = ctx.link().clone();
    browser::read(file, move |bytes| {
        link.send_message(Event::Read(name, bytes));
    });
    Ok(())
}
