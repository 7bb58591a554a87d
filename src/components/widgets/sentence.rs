//! Text whose people and books a browser does not translate, so that it agrees with the cards and the picture.

use yew::prelude::*;

use super::context::PageContext;
use crate::base::names::SHELF;
use crate::draw::people::{ProperName, proper_names};

/// The most nodes whose names and books are looked for.
const NODES_MAX: usize = 200;

/// The text, with the room's names and books marked.
pub(crate) fn sentence(text: &str) -> Html {
    html! { <Sentence text={text.to_owned()} /> }
}

#[derive(PartialEq, Properties)]
struct SentenceProps {
    text: AttrValue,
}

#[component]
fn Sentence(props: &SentenceProps) -> Html {
    // The figures of *How gossip works* have sentences too, and no room.
    let room = use_context::<PageContext>();
    let marked = use_memo(props.text.clone(), |text| {
        let nodes = room
            .iter()
            .flat_map(|room| &room.snapshot.nodes)
            .take(NODES_MAX);
        let names: Vec<&str> = nodes.clone().map(|node| &*node.name).collect();
        let titles = nodes
            .map(|node| &*node.favourite)
            .chain(SHELF.iter().copied());

        let mut parts = Vec::new();
        let mut end = 0;
        for ProperName { range, is_title } in proper_names(text, &names, titles) {
            // In a <bdi>, a right-to-left title does not take the sentence's punctuation with it.
            let class = is_title.then_some("book-title");
            parts.push(html! {
                <>{ &text[end..range.start] }<bdi {class} translate="no">{ &text[range.clone()] }</bdi></>
            });
            end = range.end;
        }
        html! { <>{ for parts }{ &text[end..] }</> }
    });

    (*marked).clone()
}
