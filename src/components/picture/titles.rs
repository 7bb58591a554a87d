//! Draws messages as boxes with their titles, while there is room for them.

use web_sys::CanvasRenderingContext2d as Context;

use super::canvas::begin_line;
use crate::analysis::snapshot::titles::Titles;
use crate::draw::geometry::{Area, Size, Spot, px, width_of};

/// The height of a label and the size of its letters, in CSS pixels at the default text size.
const BOX_HEIGHT_PX: f64 = 20.0;
const FONT_SIZE_PX: f64 = 12.0;
/// Half the width of the triangle that shows its direction.
const TIP_ARM_PX: f64 = 5.5;
/// The area of the picture that each label needs, in square CSS pixels at the default text size.
const AREA_PER_BOX_PX2: f64 = 7_000.0;

/// Returns whether there are titles, and a picture has room for them.
pub(super) fn titles_fit(titles: &Titles, (width, height): Size, text_scale: f64) -> bool {
    !titles.is_empty()
        && titles.len() as f64 * AREA_PER_BOX_PX2 * text_scale * text_scale <= width * height
}

/// The title of a message in a box. Round ends and a filling are for people.
pub(super) struct TitleBox<'a> {
    title: &'a str,
    centre: Spot,
    /// Its size relative to the default.
    scale: f64,
    width: f64,
}

impl<'a> TitleBox<'a> {
    pub(super) fn new(title: &'a str, centre: Spot, scale: f64) -> Self {
        // An estimate is enough, because wider letters are squeezed.
        let text_width_em = width_of(title);
        Self {
            title,
            centre,
            scale,
            width: (text_width_em * FONT_SIZE_PX + BOX_HEIGHT_PX * 0.7).max(BOX_HEIGHT_PX) * scale,
        }
    }

    pub(super) fn area(&self) -> Area {
        Area::around(self.centre, (self.width, BOX_HEIGHT_PX * self.scale))
    }

    /// Returns the size of the space that it needs with its tip and a gap, and how far the middle of that space is ahead of its own.
    pub(super) fn space_with_tip(&self, (x, y): (f64, f64)) -> (Size, Spot) {
        const GAP_PX: f64 = 4.0;
        let area = self.area();
        let reach = self.tip_distance((x, y)) + 2.0 * TIP_ARM_PX * self.scale;
        let wider = (reach * x.abs() - area.width / 2.0).max(0.0);
        let higher = (reach * y.abs() - area.height / 2.0).max(0.0);

        let size = (area.width + wider + GAP_PX, area.height + higher + GAP_PX);
        (
            size,
            Spot::at(wider.copysign(x) / 2.0, higher.copysign(y) / 2.0),
        )
    }

    /// Returns the distance from its centre to the base of its tip.
    fn tip_distance(&self, (x, y): (f64, f64)) -> f64 {
        let area = self.area();
        (area.width / x.abs()).min(area.height / y.abs()) / 2.0 - 1.0
    }

    /// Draws a ring around it, and has to come before [`draw`](Self::draw).
    pub(super) fn draw_ring(&self, context: &Context, colour: &str, background: &str) {
        self.fill(context, colour, 4.0);
        self.fill(context, background, 2.0);
    }

    /// Fills its shape and a margin around it. A thick line rounds the corners.
    fn fill(&self, context: &Context, colour: &str, margin: f64) {
        const CORNER_PX: f64 = 4.0;
        let inner = self.area().shrunk(CORNER_PX, CORNER_PX);

        context.set_line_join("round");
        context.set_fill_style_str(colour);
        begin_line(context, colour, 2.0 * (CORNER_PX + margin));
        context.rect(inner.left, inner.top, inner.width, inner.height);
        context.fill();
        context.stroke();
    }

    /// Draws a triangle ahead of it, in a direction that is given as a unit vector.
    pub(super) fn draw_tip(&self, context: &Context, colour: &str, (x, y): (f64, f64)) {
        let edge = self.tip_distance((x, y));
        let arm = TIP_ARM_PX * self.scale;
        let base = Spot::at(self.centre.x + x * edge, self.centre.y + y * edge);
        context.begin_path();
        context.move_to(base.x + 2.0 * arm * x, base.y + 2.0 * arm * y);
        context.line_to(base.x - arm * y, base.y + arm * x);
        context.line_to(base.x + arm * y, base.y - arm * x);
        context.set_fill_style_str(colour);
        context.fill();
    }

    /// Returns whether a picture of this size shows all of it.
    pub(super) fn is_within(&self, (width, height): Size) -> bool {
        let area = self.area();
        area.left >= 0.0
            && area.top >= 0.0
            && area.left + area.width <= width
            && area.top + area.height <= height
    }

    /// Draws it with a border and letters in a colour.
    pub(super) fn draw(
        &self,
        context: &Context,
        colour: &str,
        background: &str,
        font_family: &str,
    ) {
        let Spot { x, y } = self.centre;
        let height = BOX_HEIGHT_PX * self.scale;
        self.fill(context, colour, 0.0);
        self.fill(context, background, -1.5);
        context.save();
        context.set_font(&format!(
            "600 {}px {font_family}",
            px(FONT_SIZE_PX * self.scale)
        ));
        context.set_text_align("center");
        context.set_text_baseline("middle");
        context.set_fill_style_str(colour);
        // This fails only for a width that is not a number.
        let _ = context.fill_text_with_max_width(self.title, x, y + 0.5, self.width - height * 0.5);
        context.restore();
    }
}
