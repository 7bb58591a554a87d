//! A person in a room of up to a hundred nodes: a pill with words beside it, or a dot.

use std::rc::Rc;

use yew::prelude::*;

use super::names::{NamePlacement, level_name, short_name};
use super::scene::node_description;
use crate::analysis::highlight::Pointed;
use crate::analysis::question::Verdict;
use crate::analysis::snapshot::{NodeView, Status};
use crate::components::widgets::handlers::select_node_on_key;
use crate::components::widgets::icons::status_word;
use crate::components::widgets::person::{body, outline};
use crate::components::widgets::shapes::arc_path;
use crate::draw::bodies::OUTLINE_PX;
use crate::draw::geometry::{Seat, Size, px};
use crate::draw::labels::notes::{LINE_EM, Meaning, Note};
use crate::draw::people::colour_class;
use crate::page::action::Action;
use crate::page::picture::shade::Shade;

/// The height of the smallest person who shows the number of their side, in CSS pixels.
const SIDE_BADGE_HEIGHT_MIN_PX: f64 = 18.0;

#[derive(PartialEq, Properties)]
pub(super) struct SvgPersonProps {
    pub dispatch: Callback<Action>,
    pub node: Rc<NodeView>,
    /// The number of others that suspect it, and the number that think it is dead.
    pub doubt_counts: [u32; 2],
    pub side: Option<u32>,
    pub colour_index: usize,
    pub seat: Seat,
    pub size: Size,
    pub is_pill: bool,
    /// The place of the name beside a dot.
    pub name_placement: NamePlacement,
    pub is_selected: bool,
    pub is_tab_stop: bool,
    pub is_highlighted: bool,
    /// It has no part in the exchange that is under way.
    pub is_bystander: bool,
    pub shade: Shade,
    pub link_words: String,
    /// The words of a highlight.
    pub remark: Option<Rc<str>>,
    /// The title that it believes.
    pub belief: Option<String>,
    /// It leaves its element id to the other picture.
    pub omits_element_ids: bool,
}

/// A person. The picture handles the clicks.
#[component]
pub(super) fn SvgPerson(props: &SvgPersonProps) -> Html {
    let node = &props.node;
    let seat = props.seat;
    let size @ (width, height) = props.size;
    let id = node.id;
    let is_selected = props.is_selected;
    let onkeydown = select_node_on_key(&props.dispatch, id);
    let class = classes!(
        "node",
        if props.is_pill { "pill" } else { "dot" },
        status_word(node.status),
        colour_class(props.colour_index),
        is_selected.then_some("selected"),
        props.is_highlighted.then_some("lit"),
        props.is_bystander.then_some("bystander"),
        props.shade.class(),
    );

    let name = if props.is_pill {
        short_name(node)
    } else {
        String::new()
    };
    let fills_up = !props.is_pill && props.shade == Shade::Person && node.status == Status::Up;
    let known_share = f64::from(node.knows) / f64::from(node.of.max(1));
    let opinion = match props.doubt_counts {
        [0, 0] => None,
        [_, 0] => Some("opinion"),
        _ => Some("opinion condemned"),
    };
    let badge = |class: &'static str, down: f64, text: String| {
        html! {
            <g {class} transform={format!("translate({} {})", px(-width / 2.0), px(down * height * 0.35))}>
                <circle r="7.5" />
                <text dy="0.35em">{ text }</text>
            </g>
        }
    };
    html! {
        <g
            {class}
            transform={format!("translate({} {})", px(seat.place.x), px(seat.place.y))}
            role="button"
            tabindex={if props.is_tab_stop { "0" } else { "-1" }}
            id={(!props.omits_element_ids).then(|| format!("disc-{}", id.0))}
            aria-pressed={is_selected.to_string()}
            {onkeydown}
            data-point={Pointed::Node(id).to_string()}
        >
            <title>{ accessible_name(props) }</title>
            { outline("halo", size, OUTLINE_PX + if opinion.is_some() { 3.0 } else { 0.0 }) }
            if let Some(class) = opinion { { outline(class, size, 3.5) } }
            { body(size, 0.5, &name, node.status) }
            if fills_up {
                <path class="arc" d={arc_path(height / 4.0, 0.0, known_share)} stroke-width={px(height / 2.0)} />
            }
            if let Some(side) = props.side.filter(|_| height >= SIDE_BADGE_HEIGHT_MIN_PX) {
                { badge("side", 1.0, (side + 1).to_string()) }
            }
            if !node.health.signs.is_empty() { { badge("ailing", -1.0, "!".to_owned()) } }
            { name_text(node, props.remark.as_deref(), props.name_placement, seat, height / 2.0) }
        </g>
    }
}

/// Returns all that the picture shows of a node, in words.
fn accessible_name(props: &SvgPersonProps) -> String {
    let mut clauses = vec![node_description(&props.node, props.shade)];
    if let Shade::Answer(Some(Verdict {
        figure: Some(figure),
        ..
    })) = props.shade
    {
        clauses.push(format!("answers {figure}"));
    }
    clauses.extend(
        [props.shade.words(), props.remark.as_deref()]
            .into_iter()
            .flatten()
            .map(str::to_owned),
    );
    clauses.extend(props.belief.clone());
    clauses.extend(props.node.city.map(|city| format!("in {city}")));

    format!(
        "{}{}; {}",
        clauses.join("; "),
        doubt_clause(props.doubt_counts),
        props.link_words
    )
}

/// Returns the number of others that doubt a node, as a clause that follows its label.
fn doubt_clause([suspecter_count, thinks_dead_count]: [u32; 2]) -> String {
    match (suspecter_count, thinks_dead_count) {
        (0, 0) => String::new(),
        (suspecter_count, 0) => format!("; suspected by {suspecter_count}"),
        (0, thinks_dead_count) => format!("; thought dead by {thinks_dead_count}"),
        (suspecter_count, thinks_dead_count) => {
            format!("; suspected by {suspecter_count}, thought dead by {thinks_dead_count}")
        }
    }
}

/// The name beside a dot, followed by a note if it has one.
fn name_text(
    node: &NodeView,
    note: Option<&str>,
    name_placement: NamePlacement,
    seat: Seat,
    radius: f64,
) -> Html {
    let note = note.map(|note| html! { <tspan class="beside">{ format!(" {note}") }</tspan> });
    match name_placement {
        NamePlacement::Hidden => Html::default(),
        NamePlacement::Level(area) => level_name(node, area, seat.place, note),
        NamePlacement::Radial => {
            let offset = radius * 1.8 + 2.0;
            // On the left half the text is turned around, so that it is not upside down.
            let (angle, x, anchor) = if seat.outward.abs() > 90.0 {
                (seat.outward - 180.0, -offset, "end")
            } else {
                (seat.outward, offset, "start")
            };
            html! {
                <text
                    translate="no"
                    class="name ray"
                    transform={format!("rotate({})", px(angle))}
                    x={px(x)}
                    dy="0.35em"
                    text-anchor={anchor}
                >
                    { short_name(node) }
                    { for note }
                </text>
            }
        }
    }
}

#[derive(PartialEq, Properties)]
pub(super) struct NotesProps {
    pub notes: Rc<Vec<Option<Note>>>,
    pub font: f64,
}

/// The words beside the pills. The people's accessible names say the same.
#[component]
pub(super) fn Notes(props: &NotesProps) -> Html {
    let lines = props.notes.iter().flatten().flat_map(|note| {
        note.lines.iter().enumerate().map(|(index, line)| {
            let class = match line.meaning {
                Meaning::Plain => "says-plain",
                Meaning::Heard => "says-heard",
                Meaning::OtherTitle => "says-title",
                Meaning::WrongTitle | Meaning::Warning => "says-warning",
                Meaning::Right => "says-right",
                Meaning::Death => "says-death",
            };
            let y = note.area.top + (index as f64 + 0.5) * LINE_EM * props.font;
            html! {
                <text {class} translate={line.is_title().then_some("no")} x={px(note.area.centre().x)} y={px(y)}>
                    { &line.text }
                </text>
            }
        })
    });
    html! {
        <g class="person-notes" aria-hidden="true" style={format!("font-size: {}px", px(props.font))}>{ for lines }</g>
    }
}
