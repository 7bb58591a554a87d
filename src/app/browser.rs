//! Access to the browser: the root element, keys, focus, address and files.

use gloo_events::{EventListener, EventListenerOptions};
use gloo_timers::callback::Timeout;
use js_sys::{Array, Function, JsString, Promise, Reflect, Uint8Array};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{
    Blob, BlobPropertyBag, CanvasRenderingContext2d, Clipboard, Element, Event, File,
    HtmlAnchorElement, HtmlCanvasElement, HtmlElement, HtmlImageElement, KeyboardEvent, SvgElement,
    Url,
};

use crate::components::widgets::size::may_move_focus;
use crate::page::action::{Action, SelectAction};
use crate::page::appearance::Appearance;
use crate::page::keyboard::KeyPress;
use crate::page::keyboard::keys::Focus;

/// How often focusing an element is tried again if it cannot take the focus yet.
const FOCUS_RETRIES: u32 = 20;

pub(super) fn window() -> web_sys::Window {
    web_sys::window().expect("the page runs in a window")
}

pub(super) fn document() -> web_sys::Document {
    window().document().expect("a window has a document")
}

fn html_element(id: &str) -> Option<HtmlElement> {
    document().get_element_by_id(id)?.dyn_into().ok()
}

/// Passes a text to static/stopped.js, which shows it if this module stops.
pub(super) fn store_for_crash(what: &str, text: &str) {
    if let Ok(outside) = Reflect::get(&window(), &"watercooler".into()) {
        // Without that script, nothing reads it.
        let _ = Reflect::set(&outside, &what.into(), &text.into());
    }
}

/// Calls a function of static/boot.js; `None` if it fails or returns something else.
pub(super) fn call<T: JsCast>(name: &str) -> Option<T> {
    let get = |object: &JsValue, name: &str| Reflect::get(object, &name.into()).ok();
    let function: Function = get(&get(&window(), "watercooler")?, name)?
        .dyn_into()
        .ok()?;
    function.call0(&JsValue::NULL).ok()?.dyn_into().ok()
}

/// Loads the code editor. If that fails, the plain text area in its place stays.
pub(super) fn load_editor() {
    call::<JsValue>("loadEditor");
}

/// Sets or removes an attribute without a value on the page's root.
pub(super) fn mark_root(attribute: &str, is_so: bool) {
    if let Some(root) = document().document_element() {
        // This fails only for invalid names.
        let _ = root.toggle_attribute_with_force(attribute, is_so);
    }
}

/// Shows the state of the run to static/embed.js, which passes it on to the page around this one.
pub(super) fn report(time_us: u64, agreement: f64, messages: u64) {
    if let Some(root) = document().document_element() {
        let time = time_us as f64 / 1e6;
        let moment = format!(r#"{{"time":{time},"agreement":{agreement},"messages":{messages}}}"#);
        // This fails only for invalid names.
        let _ = root.set_attribute("data-moment", &moment);
    }
}

/// Sets the attributes of the page's root by which the style sheets know the display settings.
pub(super) fn restyle(appearance: &Appearance, is_presenting: bool) {
    let Some(root) = document().document_element() else {
        return;
    };

    let text = appearance.display.text.to_string();
    let room = if is_presenting { "projector" } else { "desk" };
    let scale = appearance.scale.to_string();
    let style = root.unchecked_ref::<HtmlElement>().style();
    let is_resized = style.get_property_value("--scale").as_ref() != Ok(&scale);

    let theme = if appearance.is_dark { "dark" } else { "light" };
    let motion = if appearance.is_still {
        "still"
    } else {
        "moving"
    };
    for (name, value) in [
        ("data-text", text.as_str()),
        ("data-room", room),
        ("data-theme", theme),
        ("data-motion", motion),
    ] {
        // Valid names and values on the page's own root: no call can fail.
        let _ = root.set_attribute(name, value);
    }
    if is_resized {
        let _ = style.set_property("--scale", &scale);
        measure_again("app");
    }
}

pub(super) fn set_title(title: &str) {
    let document = document();
    if document.title() != title {
        document.set_title(title);
    }
}

/// Makes the browser update an element's container units: Chromium does so only when the element itself
/// has changed.
fn measure_again(id: &str) {
    if let Some(element) = html_element(id) {
        let style = element.style();
        // Chromium measures the em of a container once, and not again when the text size changes before its first layout.
        // Every browser with container queries knows both properties.
        let _ = style.set_property("container-type", "normal");
        let _ = element.offset_width();
        let _ = style.remove_property("container-type");
    }
}

pub(super) fn key_press(event: &KeyboardEvent) -> KeyPress {
    KeyPress {
        key: event.key(),
        code: event.code(),
        shift: event.shift_key(),
        control: event.ctrl_key(),
        meta: event.meta_key(),
        alt: event.alt_key(),
        alt_graph: event.get_modifier_state("AltGraph"),
        focus: focus_of(event),
    }
}

/// Returns the kind of element on which a key was pressed.
pub(super) fn focus_of(event: &KeyboardEvent) -> Focus {
    let Some(element) = event.target().and_then(|t| t.dyn_into::<Element>().ok()) else {
        return Focus::Page;
    };
    let kind = element.get_attribute("type");
    let role = element.get_attribute("role");
    match (&*element.tag_name().to_lowercase(), kind.as_deref()) {
        ("input", Some("range")) => Focus::Slider,
        ("input", Some("checkbox" | "radio" | "file")) => Focus::Button,
        ("input" | "textarea" | "select", _) => Focus::Field,
        ("button" | "a" | "summary", _) => Focus::Button,
        _ if matches!(role.as_deref(), Some("button" | "treeitem")) => Focus::Button,
        _ if role.as_deref() == Some("slider") => Focus::Slider,
        _ => Focus::Page,
    }
}

/// Returns the thing under the pointer, from the attribute of the event's target or the nearest element
/// around it. Drawings of many things say "own" and handle it themselves.
pub(super) fn pointed(event: &Event) -> Option<Action> {
    let element = event.target()?.dyn_into::<Element>().ok()?;
    let around = element.closest("[data-point]").ok().flatten();
    let words = around.and_then(|element| element.get_attribute("data-point"));
    match words.as_deref() {
        Some("own") => None,
        words => Some(Action::Select(SelectAction::Point(
            words.and_then(|words| words.parse().ok()),
        ))),
    }
}

/// Moves the focus after the next rendering. Yew renders in several passes: until the last one, the element may be folded.
pub(super) fn focus(id: String) {
    try_focus(id, FOCUS_RETRIES);
}

/// Gives a text field the focus at once, with its text selected or the caret after it. Returns whether it has taken the focus.
pub(super) fn focus_field(id: &str, selects_text: bool) -> bool {
    let element = document().get_element_by_id(id);
    let Some(field) = element
        .as_ref()
        .and_then(Element::dyn_ref::<web_sys::HtmlInputElement>)
    else {
        return false;
    };

    // Neither can fail for a text field.
    let _ = field.focus();
    let _ = field.set_selection_range(if selects_text { 0 } else { u32::MAX }, u32::MAX);
    document().active_element() == element
}

fn try_focus(id: String, retries: u32) {
    Timeout::new(0, move || {
        if !may_move_focus() {
            return;
        }
        let element = document().get_element_by_id(&id);
        // An element that cannot take the focus changes nothing.
        let _ = element.as_ref().map(|element| match element.dyn_ref() {
            Some(element) => HtmlElement::focus(element),
            None => element.unchecked_ref::<SvgElement>().focus(),
        });
        if retries > 0 && (element.is_none() || document().active_element() != element) {
            try_focus(id, retries - 1);
        }
    })
    .forget();
}

/// Makes the browser ask before the page is closed. Keep it only while there is something to lose: browsers keep no page with such a
/// listener for the Back button.
pub(super) fn ask_before_leaving() -> EventListener {
    let options = EventListenerOptions::enable_prevent_default();
    EventListener::new_with_options(&window(), "beforeunload", options, Event::prevent_default)
}

// -- the address --

/// Returns the part of the address from `?` up to `#`; empty if there is none.
pub(super) fn query() -> String {
    window().location().search().unwrap_or_default()
}

/// Returns the address without `?` and `#` and what comes after.
pub(super) fn address() -> String {
    let address = window().location().href().unwrap_or_default();
    let end = address.find(['?', '#']).unwrap_or(address.len());
    address[..end].to_owned()
}

/// Returns the full address with a query and a link: with a base address, "#" alone leads elsewhere.
fn address_with(query: &str, link: &str) -> String {
    let mark = if link.is_empty() { "" } else { "#" };
    format!("{}{query}{mark}{link}", address())
}

/// Writes a link into the address; an empty one removes the link.
pub(super) fn write_hash(link: &str) {
    replace_address(&query(), link);
}

pub(super) fn write_query(query: &str) {
    let hash = window().location().hash().unwrap_or_default();
    replace_address(query, hash.trim_start_matches('#'));
}

fn replace_address(query: &str, link: &str) {
    if let Ok(history) = window().history() {
        let address = address_with(query, link);
        // This may fail in an embedded page.
        let _ = history.replace_state_with_url(
            &history.state().unwrap_or_default(),
            "",
            Some(&address),
        );
    }
}

/// Adds an entry to the browser's history.
pub(super) fn push_address(query: &str, link: &str) {
    if let Ok(history) = window().history() {
        let address = address_with(query, link);
        // If this fails, the place only lacks its address.
        let _ = history.push_state_with_url(&JsValue::NULL, "", Some(&address));
    }
}

pub(super) fn set_room_of_entry(number: u32) {
    if let Ok(history) = window().history() {
        // If this fails, Back keeps the room.
        let _ = history.replace_state(&number.into(), "");
    }
}

pub(super) fn scroll_to_top() {
    window().scroll_to_with_x_and_y(0.0, 0.0);
}

// -- the clipboard and files --

/// Copies a text and reports whether that succeeded.
pub(super) fn copy(text: &str, done: impl FnOnce(bool) + 'static) {
    // Over an insecure connection there is no clipboard, whatever its type says.
    let clipboard = Reflect::get(&window().navigator(), &"clipboard".into())
        .ok()
        .filter(|value| !value.is_undefined() && !value.is_null());
    let Some(clipboard) = clipboard else {
        done(false);
        return;
    };
    let promise = clipboard.unchecked_into::<Clipboard>().write_text(text);
    spawn_local(async move { done(JsFuture::from(promise).await.is_ok()) });
}

/// Reads a file as bytes: the text encoding is detected later.
pub(super) fn read(file: &File, done: impl FnOnce(Result<Vec<u8>, String>) + 'static) {
    let promise = file.array_buffer();
    spawn_local(async move {
        let buffer = JsFuture::from(promise).await;
        let bytes = buffer.map(|buffer| Uint8Array::new(&buffer).to_vec());
        done(bytes.map_err(|_| "the browser could not read it".to_owned()));
    });
}

fn refused(_: JsValue) -> String {
    "this browser does not let the page save a file".to_owned()
}

/// Makes a blob of a text.
fn blob(media_type: &str, text: &str) -> Result<Blob, JsValue> {
    let parts = Array::of1(&JsString::from(text));
    let options = BlobPropertyBag::new();
    options.set_type(media_type);
    Blob::new_with_str_sequence_and_options(&parts, &options)
}

/// Saves a text as a file.
pub(super) fn download(name: &str, media_type: &str, text: &str) -> Result<(), String> {
    save(name, &blob(media_type, text).map_err(refused)?)
}

/// Draws an SVG at a size in pixels and saves it as a PNG.
pub(super) fn download_pixels(
    name: String,
    svg: &str,
    size: (f64, f64),
    done: impl FnOnce(Result<(), String>) + 'static,
) {
    let picture = blob("image/svg+xml", svg);
    spawn_local(async move {
        let pixels = async { pixels(&picture?, size).await }.await;
        done(match pixels {
            Ok(pixels) => save(&name, &pixels),
            Err(_) => Err("this browser could not draw the picture; save it as SVG".to_owned()),
        });
    });
}

async fn pixels(svg: &Blob, (width, height): (f64, f64)) -> Result<Blob, JsValue> {
    let url = Url::create_object_url_with_blob(svg)?;
    let image = HtmlImageElement::new()?;
    image.set_src(&url);
    let decoded = JsFuture::from(image.decode()).await;
    Url::revoke_object_url(&url)?;
    decoded?;
    let canvas: HtmlCanvasElement = document().create_element("canvas")?.unchecked_into();
    canvas.set_width(width as u32);
    canvas.set_height(height as u32);
    let context = canvas.get_context("2d")?.ok_or(JsValue::NULL)?;
    let context: CanvasRenderingContext2d = context.unchecked_into();
    context.draw_image_with_html_image_element_and_dw_and_dh(&image, 0.0, 0.0, width, height)?;
    let blob = Promise::new(&mut |resolve, reject| {
        if canvas.to_blob(&resolve).is_err() {
            // Nothing is left to do if even the rejection fails.
            let _ = reject.call0(&JsValue::NULL);
        }
    });
    // A picture that is too large for a canvas becomes null.
    JsFuture::from(blob).await?.dyn_into()
}

/// Saves a blob as a file.
fn save(name: &str, blob: &Blob) -> Result<(), String> {
    let url = Url::create_object_url_with_blob(blob).map_err(refused)?;
    let anchor = document().create_element("a").map_err(refused)?;
    let anchor: HtmlAnchorElement = anchor.unchecked_into();
    anchor.set_href(&url);
    anchor.set_download(name);
    anchor.click();
    // By then the browser has started to save it.
    Timeout::new(10_000, move || {
        let _ = Url::revoke_object_url(&url);
    })
    .forget();
    Ok(())
}

/// Clicks a hidden control.
pub(super) fn click(id: &str) {
    if let Some(element) = html_element(id) {
        element.click();
    }
}

/// Returns whether the page has an element that matches a selector.
pub(super) fn has(selector: &str) -> bool {
    matches!(document().query_selector(selector), Ok(Some(_)))
}
