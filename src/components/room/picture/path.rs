//! Paths on a canvas.

use web_sys::CanvasRenderingContext2d as Context;

/// Begins a path for a line of a colour and a width.
pub(super) fn begin_line(context: &Context, colour: &str, wide: f64) {
    context.set_stroke_style_str(colour);
    context.set_line_width(wide);
    context.begin_path();
}
