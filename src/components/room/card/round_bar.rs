//! The bar on a card that fills until the node's next round.

use yew::prelude::*;

use crate::message::NodeId;
use crate::page::room::rounds::RoundBars;

#[derive(PartialEq, Properties)]
pub(super) struct RoundBarProps {
    pub node: NodeId,
}

/// The bar. It has a context of its own, so that it moves without a render of its card.
#[component]
pub(super) fn RoundBar(props: &RoundBarProps) -> Html {
    let bars = use_context::<RoundBars>().unwrap_or_default();
    let Some(progress) = bars.of_node(props.node) else {
        return Html::default();
    };

    html! {
        <span class="round-bar" title="The node gossips each time this bar is full" aria-hidden="true">
            <span style={format!("scale: {:.3} 1", progress.share)} />
        </span>
    }
}
