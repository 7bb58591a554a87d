//! Pictures as files: shapes on a sheet, written as a self-contained SVG.
//!
//! A picture that is both on the page and in a file defines its shapes once: the page turns them into elements, this module into text.
//! Text by users is escaped, and characters that XML does not allow are replaced.

use crate::draw::geometry::px;

/// The largest width of a bitmap, in pixels; wider sheets are scaled down.
pub(crate) const PIXELS_MAX: f64 = 8_192.0;

/// A shape, in pixels from the top left corner of its sheet; `class` decides its style.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Shape {
    /// A straight line.
    Line {
        /// Its style.
        class: &'static str,
        /// Its start.
        from: (f64, f64),
        /// Its end.
        to: (f64, f64),
    },
    /// A rectangle.
    Rect {
        /// Its style.
        class: &'static str,
        /// Its top left corner.
        at: (f64, f64),
        /// Its width and height.
        size: (f64, f64),
    },
    /// An SVG path.
    Path {
        /// Its style.
        class: &'static str,
        /// The path data.
        d: String,
    },
    /// A text on one line.
    Text {
        /// Its style, which includes its alignment.
        class: &'static str,
        /// Its position.
        at: (f64, f64),
        /// The text.
        text: String,
    },
    /// Several shapes with an origin of their own.
    Group {
        /// The origin.
        at: (f64, f64),
        /// The shapes.
        shapes: Vec<Self>,
    },
}

impl Shape {
    pub(crate) fn line(class: &'static str, from: (f64, f64), to: (f64, f64)) -> Self {
        Self::Line { class, from, to }
    }

    pub(crate) fn rect(class: &'static str, at: (f64, f64), size: (f64, f64)) -> Self {
        Self::Rect { class, at, size }
    }

    pub(crate) fn path(class: &'static str, d: String) -> Self {
        Self::Path { class, d }
    }

    pub(crate) fn text(class: &'static str, at: (f64, f64), text: impl Into<String>) -> Self {
        let text = text.into();
        Self::Text { class, at, text }
    }

    /// Returns a circle around a centre, as a path.
    pub(crate) fn circle(class: &'static str, (x, y): (f64, f64), r: f64) -> Self {
        let left = px(x - r);
        let y = px(y);
        let wide = 2.0 * r;
        let d = format!("M{left} {y}a{r} {r} 0 1 0 {wide} 0a{r} {r} 0 1 0 -{wide} 0");
        Self::Path { class, d }
    }
}

/// A picture as a file.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Svg {
    /// Its width and height, in pixels.
    pub size: (f64, f64),
    /// Its title.
    pub title: String,
    /// Its description for screen readers.
    pub description: String,
    /// The style of its classes: CSS rules whose selectors list the classes that must all be present, general rules first:
    /// `.flown{…}.flown.news{…}`. Each shape gets its own style attribute, because the page's content policy forbids style elements.
    pub style: &'static str,
    /// Its shapes, from back to front.
    pub shapes: Vec<Shape>,
}

/// The common style of all sheets: dark on light, like paper.
const PAPER: &str = "\
    .text{font:12px system-ui,sans-serif;fill:#1b1f24}.end{text-anchor:end}.middle{text-anchor:middle}\
    .muted{fill:#525c69}.heading{font-weight:650;font-size:14px}";

impl Svg {
    /// Returns the SVG file.
    pub(crate) fn svg(&self) -> String {
        let (width, height) = (px(self.size.0), px(self.size.1));
        let mut svg = format!(
            "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{width}\" \
             height=\"{height}\" viewBox=\"0 0 {width} {height}\" role=\"img\" aria-labelledby=\"title\" \
             aria-describedby=\"desc\">\n<title id=\"title\">{}</title>\n<desc id=\"desc\">{}</desc>\n\
             <rect style=\"fill:#fff\" width=\"{width}\" height=\"{height}\"/>\n",
            escaped(&self.title),
            escaped(&self.description),
        );
        self.write(&mut svg, &self.shapes);
        svg.push_str("</svg>\n");
        svg
    }

    fn write(&self, svg: &mut String, shapes: &[Shape]) {
        for shape in shapes {
            match shape {
                Shape::Line { class, from, to } => svg.push_str(&format!(
                    "<line style=\"{}\" x1=\"{}\" y1=\"{}\" x2=\"{}\" y2=\"{}\"/>\n",
                    self.look(class),
                    px(from.0),
                    px(from.1),
                    px(to.0),
                    px(to.1)
                )),
                Shape::Rect { class, at, size } => svg.push_str(&format!(
                    "<rect style=\"{}\" x=\"{}\" y=\"{}\" width=\"{}\" height=\"{}\"/>\n",
                    self.look(class),
                    px(at.0),
                    px(at.1),
                    px(size.0),
                    px(size.1)
                )),
                Shape::Group { at, shapes } => {
                    let (x, y) = (px(at.0), px(at.1));
                    svg.push_str(&format!("<g transform=\"translate({x} {y})\">\n"));
                    self.write(svg, shapes);
                    svg.push_str("</g>\n");
                }
                Shape::Path { d, .. } if d.is_empty() => {}
                Shape::Path { class, d } => {
                    svg.push_str(&format!(
                        "<path style=\"{}\" d=\"{d}\"/>\n",
                        self.look(class)
                    ));
                }
                Shape::Text { class, at, text } => svg.push_str(&format!(
                    "<text style=\"{}\" x=\"{}\" y=\"{}\">{}</text>\n",
                    self.look(&format!("text {class}")),
                    px(at.0),
                    px(at.1),
                    escaped(text)
                )),
            }
        }
    }

    /// Returns the style of a shape: the rules whose classes it all has, in order.
    fn look(&self, classes: &str) -> String {
        let has = |class: &str| classes.split(' ').any(|other| other == class);
        let rules = PAPER.split('}').chain(self.style.split('}'));
        let rules = rules.filter_map(|rule| rule.split_once('{'));
        let fitting = rules.filter(|(selector, _)| selector.split('.').skip(1).all(has));
        let looks: Vec<&str> = fitting.map(|(_, look)| look).collect();
        looks.join(";")
    }

    /// Returns the size of its bitmap: two pixels per unit, within the limit.
    pub(crate) fn pixels(&self) -> (f64, f64) {
        let (width, height) = self.size;
        let scale = (PIXELS_MAX / width.max(height).max(1.0)).min(2.0);
        ((width * scale).round(), (height * scale).round())
    }
}

/// Escapes a text for XML, and replaces characters that XML does not allow.
pub(crate) fn escaped(text: &str) -> String {
    let mut escaped = String::with_capacity(text.len());
    for c in text.chars() {
        match c {
            '&' => escaped.push_str("&amp;"),
            '<' => escaped.push_str("&lt;"),
            '>' => escaped.push_str("&gt;"),
            '"' => escaped.push_str("&quot;"),
            '\'' => escaped.push_str("&#39;"),
            '\t' | '\n' | '\r' => escaped.push(' '),
            '\u{0}'..='\u{1f}' | '\u{fffe}' | '\u{ffff}' => escaped.push('\u{fffd}'),
            c => escaped.push(c),
        }
    }
    escaped
}

#[cfg(test)]
mod tests {
    use super::*;

    fn sheet(shapes: Vec<Shape>) -> Svg {
        Svg {
            size: (100.0, 50.0),
            title: "A & B".to_owned(),
            description: "<script>".to_owned(),
            style: ".a{stroke:red}.a.b{fill:none}.b{x:y}",
            shapes,
        }
    }

    #[test]
    fn a_sheet_is_a_self_contained_svg() {
        let svg = sheet(vec![
            Shape::line("a", (0.0, 1.0), (2.25, 3.0)),
            Shape::rect("a", (1.0, 2.0), (3.0, 4.0)),
            Shape::path("a", String::new()),
            Shape::path("a b", "M0 0h1".to_owned()),
            Shape::Group {
                at: (7.0, 8.0),
                shapes: vec![Shape::text("end", (5.0, 6.0), "<b>&\"'\u{1}")],
            },
        ])
        .svg();
        let lines: Vec<&str> = svg.lines().collect();
        assert_eq!(lines[0], "<?xml version=\"1.0\" encoding=\"UTF-8\"?>");
        assert_eq!(
            lines[1],
            "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"100.0\" height=\"50.0\" viewBox=\"0 0 100.0 50.0\" \
             role=\"img\" aria-labelledby=\"title\" aria-describedby=\"desc\">"
        );
        assert_eq!(lines[2], "<title id=\"title\">A &amp; B</title>");
        assert_eq!(lines[3], "<desc id=\"desc\">&lt;script&gt;</desc>");
        assert_eq!(
            lines[4..],
            [
                "<rect style=\"fill:#fff\" width=\"100.0\" height=\"50.0\"/>",
                "<line style=\"stroke:red\" x1=\"0.0\" y1=\"1.0\" x2=\"2.3\" y2=\"3.0\"/>",
                "<rect style=\"stroke:red\" x=\"1.0\" y=\"2.0\" width=\"3.0\" height=\"4.0\"/>",
                "<path style=\"stroke:red;fill:none;x:y\" d=\"M0 0h1\"/>",
                "<g transform=\"translate(7.0 8.0)\">",
                "<text style=\"font:12px system-ui,sans-serif;fill:#1b1f24;text-anchor:end\" x=\"5.0\" \
                 y=\"6.0\">&lt;b&gt;&amp;&quot;&#39;\u{fffd}</text>",
                "</g>",
                "</svg>"
            ]
        );
    }

    #[test]
    fn a_bitmap_has_two_pixels_per_unit_unless_it_is_too_large() {
        assert_eq!(sheet(Vec::new()).pixels(), (200.0, 100.0));
        let mut wide = sheet(Vec::new());
        wide.size = (16_384.0, 100.0);
        assert_eq!(wide.pixels(), (8_192.0, 50.0));
    }
}
