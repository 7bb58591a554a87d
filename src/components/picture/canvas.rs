//! Canvas drawing: the page's colours, simple shapes, and sprites that are drawn once and then copied.

use wasm_bindgen::{JsCast, JsValue};
use web_sys::{CanvasRenderingContext2d as Context, HtmlCanvasElement};

use crate::draw::geometry::Size;
use crate::draw::people::COLOURS;

/// Clears a canvas, sizes it for the screen's resolution, and returns its context, in CSS pixels; `None` if the browser provides none.
pub(super) fn reset_canvas(canvas: &HtmlCanvasElement, (width, height): Size) -> Option<Context> {
    let pixel_ratio = web_sys::window()?.device_pixel_ratio().max(1.0);
    // Setting the size also clears it, even to the same size.
    canvas.set_width((width * pixel_ratio) as u32);
    canvas.set_height((height * pixel_ratio) as u32);
    let context = canvas.get_context("2d").ok()??;
    let context = context.dyn_into::<Context>().ok()?;
    context.scale(pixel_ratio, pixel_ratio).ok()?;
    Some(context)
}

/// The page's colours, and its font.
#[derive(Clone, Debug, Default)]
pub(super) struct Palette {
    /// The colours of the nodes, by index.
    pub node_colours: Vec<String>,
    pub font_family: String,
    /// The colour of a message that has no origin's colour.
    pub neutral_message: String,
    /// The colour of what has gone wrong: lost messages, wrong answers, and the sign of a node with faults.
    pub warning: String,
    /// The colour of what works: right answers, and links in use.
    pub healthy: String,
    pub background: String,
    pub text: String,
    pub border: String,
    pub accent: String,
    pub frozen: String,
    pub dead: String,
}

impl Palette {
    /// Reads the palette from an element's computed style.
    pub(super) fn of(element: &web_sys::Element) -> Option<Self> {
        let style = web_sys::window()?.get_computed_style(element).ok()??;
        let property = |name: &str| style.get_property_value(name).unwrap_or_default();
        Some(Self {
            font_family: property("font-family"),
            node_colours: (0..COLOURS)
                .map(|index| property(&format!("--person-{index}")))
                .collect(),
            neutral_message: property("--message"),
            warning: property("--lost"),
            healthy: property("--up"),
            background: property("--bg"),
            text: property("--text"),
            border: property("--border"),
            accent: property("--accent"),
            frozen: property("--frozen"),
            dead: property("--dead"),
        })
    }
}

/// Small drawings side by side on one canvas. Copying one is many times faster than drawing it.
pub(super) struct SpriteSheet {
    canvas: HtmlCanvasElement,
    /// The side of a sprite's square, in CSS pixels.
    sprite_size_px: f64,
    /// The same in device pixels.
    sprite_size_device_px: f64,
}

impl SpriteSheet {
    /// Draws `count` sprites with a radius of at most `radius`. `draw` gets a context with the origin at a sprite's centre, and its
    /// index.
    pub(super) fn new(count: usize, radius: f64, draw: impl Fn(&Context, usize)) -> Option<Self> {
        let window = web_sys::window()?;
        let pixel_ratio = window.device_pixel_ratio().max(1.0);
        let sprite_size_device_px = (2.0 * (radius + 1.0) * pixel_ratio).ceil();
        let canvas = window.document()?.create_element("canvas").ok()?;
        let canvas = canvas.dyn_into::<HtmlCanvasElement>().ok()?;
        canvas.set_width((sprite_size_device_px * count as f64) as u32);
        canvas.set_height(sprite_size_device_px as u32);
        let context = canvas.get_context("2d").ok()??;
        let context = context.dyn_into::<Context>().ok()?;
        for index in 0..count {
            context
                .set_transform(
                    pixel_ratio,
                    0.0,
                    0.0,
                    pixel_ratio,
                    (index as f64 + 0.5) * sprite_size_device_px,
                    sprite_size_device_px / 2.0,
                )
                .ok()?;
            draw(&context, index);
        }
        Some(Self {
            canvas,
            sprite_size_px: sprite_size_device_px / pixel_ratio,
            sprite_size_device_px,
        })
    }

    /// Copies the sprite at an index to a position, which is its centre, enlarged by `scale`.
    pub(super) fn draw(&self, context: &Context, index: usize, x: f64, y: f64, scale: f64) {
        let scaled_size_px = self.sprite_size_px * scale;
        let half_size_px = scaled_size_px / 2.0;
        let source_x = index as f64 * self.sprite_size_device_px;
        // This fails only for a sheet without a size.
        let _ = context
            .draw_image_with_html_canvas_element_and_sw_and_sh_and_dx_and_dy_and_dw_and_dh(
                &self.canvas,
                source_x,
                0.0,
                self.sprite_size_device_px,
                self.sprite_size_device_px,
                x - half_size_px,
                y - half_size_px,
                scaled_size_px,
                scaled_size_px,
            );
    }
}

/// Begins a path for a line of a colour and a width.
pub(super) fn begin_line(context: &Context, colour: &str, line_width: f64) {
    context.set_stroke_style_str(colour);
    context.set_line_width(line_width);
    context.begin_path();
}

/// Draws a cross with lines of a colour and a width.
pub(super) fn draw_cross(
    context: &Context,
    (x, y): (f64, f64),
    radius: f64,
    colour: &str,
    line_width: f64,
) {
    begin_line(context, colour, line_width);
    context.move_to(x - radius, y - radius);
    context.line_to(x + radius, y + radius);
    context.move_to(x + radius, y - radius);
    context.line_to(x - radius, y + radius);
    context.stroke();
}

/// Draws a ring with a line of a colour and a width.
pub(super) fn draw_ring(
    context: &Context,
    (x, y): (f64, f64),
    radius: f64,
    colour: &str,
    line_width: f64,
) {
    begin_line(context, colour, line_width);
    add_circle(context, x, y, radius);
    context.stroke();
}

/// Adds a circle to the path.
pub(super) fn add_circle(context: &Context, x: f64, y: f64, radius: f64) {
    context.move_to(x + radius, y);
    // This fails only for a negative radius.
    let _: Result<(), JsValue> = context.arc(x, y, radius, 0.0, std::f64::consts::TAU);
}
