//! The picture of a puzzle that waits: the places of its messages, and the elements by which screen readers find messages and links.

use std::collections::BTreeMap;

use yew::prelude::*;

use super::targets::with_things;
use super::{InteractivePicture, PictureMsg};
use crate::components::picture::scene::Journey;
use crate::components::picture::svg_room::suspicion_line;
use crate::components::picture::titles::TitleBox;
use crate::components::widgets::shapes::view_box;
use crate::draw::geometry::{Area, Spot, px};
use crate::draw::labels::waiting::{Label, spread};
use crate::page::things::Thing;

/// The side of the square that stands for a link or the sign of a suspicion, in CSS pixels.
const SIGN_PX: f64 = 22.0;
/// The width of the rings around a suspect, in CSS pixels.
const RINGS_PX: f64 = 8.0;

impl InteractivePicture {
    /// Returns the places of the labelled messages, by number; none while they move.
    pub(super) fn place_waiting_messages(&self, ctx: &Context<Self>) -> BTreeMap<u64, Spot> {
        let props = &ctx.props().picture_props;
        let room = &ctx.props().room_view;
        let seating = &self.screen_seating;
        if !room.is_puzzle_waiting {
            return BTreeMap::new();
        }

        let square = |centre, side| Area::around(centre, (side, side));
        let suspicions = room
            .suspicions
            .iter()
            .filter_map(|suspicion| suspicion_line(suspicion, seating));
        let mut obstacles = self.word_areas();
        obstacles.extend(seating.areas());
        let suspects = room
            .suspicions
            .iter()
            .filter_map(|suspicion| seating.areas().nth(suspicion.about));
        obstacles.extend(suspects.map(|area| area.shrunk(-RINGS_PX, -RINGS_PX)));
        obstacles.extend(suspicions.map(|[_, sign, _]| square(sign, SIGN_PX)));

        let (numbers, labels): (Vec<u64>, Vec<Label>) = with_things(ctx, |things| {
            let label = |(number, title): &(u64, String)| {
                let journey = Journey::of(seating, things.message(*number)?)?;
                let way = (journey.from, journey.to);
                let reached = journey.position();
                let (size, ahead) =
                    TitleBox::new(title, reached, props.text).space_with_tip(journey.direction());
                Some((
                    *number,
                    Label {
                        way,
                        reached,
                        size,
                        ahead,
                    },
                ))
            };
            things.labels.iter().filter_map(label).unzip()
        });

        numbers
            .into_iter()
            .zip(spread(&labels, &obstacles, ctx.props().size))
            .collect()
    }

    /// An invisible element on each waiting message, and on each link that has an action.
    pub(super) fn waiting_things(&self, ctx: &Context<Self>) -> Html {
        let elements: Vec<Html> = with_things(ctx, |things| {
            let links = things.links().filter_map(|(a, b)| {
                let link = things
                    .link_at(a, b)
                    .filter(|link| things.has_actions(*link))?;
                Some((
                    link,
                    Area::around(self.link_outline(a, b)?.centre(), (SIGN_PX, SIGN_PX)),
                ))
            });
            let messages = things.labels.iter().filter_map(|(number, title)| {
                let label = TitleBox::new(
                    title,
                    *self.waiting_places.get(number)?,
                    ctx.props().picture_props.text,
                );
                Some((Thing::Message(*number), label.area()))
            });

            let element = |(thing, area): (Thing, Area)| {
                html! {
                    <rect
                        class={matches!(thing, Thing::Message(_)).then_some("message")}
                        role={if things.has_actions(thing) { "button" } else { "img" }}
                        aria-label={things.title(thing)}
                        x={px(area.left)}
                        y={px(area.top)}
                        width={px(area.width)}
                        height={px(area.height)}
                        onclick={ctx.link().callback(move |event| PictureMsg::Click(event, thing))}
                    />
                }
            };
            links.chain(messages).map(element).collect()
        });

        html! {
            if !elements.is_empty() {
                <svg
                    class="waiting-things layer"
                    viewBox={view_box(ctx.props().size)}
                    role="group"
                    aria-label="Messages and links"
                >
                    { for elements }
                </svg>
            }
        }
    }
}
