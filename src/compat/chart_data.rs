//! A picture's data as a table and as files, folded away below it.

use yew::prelude::*;

use crate::components::widgets::disclosure::use_disclosure;
use crate::components::widgets::toolbar::Toolbar;

/// Properties of [`ChartDataSection`].
#[derive(PartialEq, Properties)]
pub struct ChartDataSectionProps {
    /// The HTML of the buttons that save the picture or its data as a file. (The names of these properties are public API.)
    pub saves: Html,
    /// The table's accessible name.
    pub label: AttrValue,
    /// Builds the table. A table takes longer to draw than the picture, so it exists only while it is unfolded.
    pub table: Callback<(), Html>,
}

/// A closed section below a picture, with the save buttons and the table.
#[component]
pub fn ChartDataSection(props: &ChartDataSectionProps) -> Html {
    let details = use_node_ref();
    let disclosure = use_disclosure(&details);
    html! {
        <details class="chart-more" ref={details} ontoggle={disclosure.ontoggle}>
            <summary onclick={disclosure.onclick}>{ "Show as a table, save" }</summary>
            <Toolbar class="saves" label="Save">{ props.saves.clone() }</Toolbar>
            if disclosure.is_open {
                <div class="table-room" tabindex="0" role="region" aria-label={props.label.clone()}>
                    { props.table.emit(()) }
                </div>
            }
        </details>
    }
}
