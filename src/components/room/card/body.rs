//! The parts of a full card: its table of books, its peers and its log.

use std::rc::Rc;

use yew::prelude::*;

use super::who;
use crate::components::widgets::controls::heads;
use crate::display::highlight::Pointed;
use crate::display::people::colour_class;
use crate::display::snapshot::NodeView;
use crate::display::snapshot::cards::{
    CardView, LogLine, PEERS, PeerGroup, Person, RowState, TableRow,
};

/// The most peers that need no scrolling.
const FEW_PEERS: usize = 2;

/// Returns the parts of a full card. The Tab key stops at those that scroll if the card `is_active`; `state` heads the log.
pub(super) fn body(node: &NodeView, view: &CardView, state: Html, is_active: bool) -> Html {
    let stop = |scrolls: bool| if is_active && scrolls { "0" } else { "-1" };
    // These keys scroll here; elsewhere they go to other cards or move the time.
    let onkeydown = Callback::from(|event: KeyboardEvent| {
        let key = event.key();
        if ["ArrowUp", "ArrowDown", "PageUp", "PageDown", "Home", "End"].contains(&&*key) {
            event.stop_propagation();
        }
    });
    let name = &node.name;
    // A card has room for a row per segment; large rooms have no segments.
    let is_table_long = view.table.len() > node.segments.len() || view.more_books > 0;
    let peers = view.peers.iter().map(|group| group.people.len() + 1);
    let has_many_peers = peers.sum::<usize>() > FEW_PEERS + 1;
    let lines = view.log.iter().map(|line| {
        let key = line.number * 2 + u64::from(line.is_outgoing);
        html! { <Line {key} {line} /> }
    });
    html! {
        <>
            <div
                class="card-table scrolls"
                role="group"
                aria-label={format!("Table of {name}")}
                tabindex={stop(is_table_long)}
                onkeydown={&onkeydown}
            >
                <Table name={Rc::clone(name)} rows={&view.table} />
                if view.more_books > 0 { <p class="more">{ format!("and {} more", view.more_books) }</p> }
            </div>
            <div
                class="peers scrolls"
                role="group"
                aria-label={format!("Peers of {name}")}
                tabindex={stop(has_many_peers)}
                onkeydown={&onkeydown}
            >
                { for view.peers.iter().map(|group| peer_group(group, node.knows_everybody)) }
            </div>
            { facts(&view.facts) }
            <div class="card-events">
                { state }
                <ol
                    class="card-log scrolls"
                    aria-label={format!("Log of {name}, latest first")}
                    tabindex={stop(true)}
                    {onkeydown}
                >
                    { for lines }
                </ol>
            </div>
        </>
    }
}

/// A line with as many facts as fit whole; the style sheet hides the others.
pub(super) fn facts(facts: &[String]) -> Html {
    html! {
        if !facts.is_empty() {
            <p class="card-facts" title={facts.join(", ")}>
                { for facts.iter().map(|fact| html! { <span>{ fact }</span> }) }
            </p>
        }
    }
}

#[derive(PartialEq, Properties)]
struct TableProps {
    name: Rc<str>,
    rows: Rc<Vec<TableRow>>,
}

/// The table of books. It is a component because it changes far less often than the log.
#[component]
fn Table(props: &TableProps) -> Html {
    html! {
        <table class="books">
            <caption class="unseen">{ format!("Books that {} knows", props.name) }</caption>
            { heads("", &["Node", "Port", "Favourite book", "Version"]) }
            <tbody>{ for props.rows.iter().map(row) }</tbody>
        </table>
    }
}

fn row(row: &TableRow) -> Html {
    let (class, word) = match row.state {
        RowState::Missing => ("missing", ""),
        RowState::Old => ("old", "old "),
        RowState::Wrong => ("old", "false "),
        RowState::JustLearnt => ("fresh", "new "),
        RowState::Current => ("", ""),
    };
    let (title, version) = match &row.book {
        Some((title, version)) => (title.to_string(), format!("{word}v{version}")),
        None => ("not heard yet".to_owned(), String::new()),
    };
    let person = &row.person;
    let name = who(&person.name, person.has_left);
    html! {
        <tr class={classes!(class, person.colour.map(colour_class))}>
            <th scope="row" class="who" title={name.clone()}>{ name }</th>
            <td class="port">{ for person.port }</td>
            <td class="title" title={title.clone()}>{ title }</td>
            <td class="version" title={version.clone()}>{ version }</td>
        </tr>
    }
}

/// The number of peers that fit into one line of a card.
const PEERS_IN_A_LINE: usize = 2;

fn peer_group(group: &PeerGroup, knows_everybody: bool) -> Html {
    let peer = |person: &Person| {
        html! {
            <span class={classes!("who", person.colour.map(colour_class))}>
                { who(&person.name, person.has_left) }
                if let Some(port) = person.port { <span class="port">{ format!(" :{port}") }</span> }
            </span>
        }
    };
    // A long group may be cut off between two lines, and would look complete without its size.
    let size = group.people.len() + group.more;
    let title = if size > PEERS_IN_A_LINE && !knows_everybody {
        format!("{} ({size})", group.label)
    } else {
        group.label.to_string()
    };
    html! {
        <p data-group={group.label.to_lowercase()}>
            <span class="peers-title">{ title }</span>
            if knows_everybody && group.label == PEERS {
                <span>{ "everyone" }</span>
            } else {
                { for group.people.iter().map(peer) }
                if group.more > 0 {
                    <span>{ format!("+{}", group.more) }</span>
                } else if group.people.is_empty() {
                    <span>{ "none" }</span>
                }
            }
        </p>
    }
}

#[derive(PartialEq, Properties)]
struct LineProps {
    line: Rc<LogLine>,
}

/// A line of the log. It is a component so that only new lines are rendered.
#[component]
fn Line(LineProps { line }: &LineProps) -> Html {
    let hundredths = line.at.as_micros() / 10_000;
    let (arrow, way) = if line.is_outgoing {
        ("→ ", "to ")
    } else {
        ("← ", "from ")
    };
    let colon = if line.content.is_empty() { "" } else { ": " };
    html! {
        <li
            class={format!("tone-{}", line.tone.name())}
            title={line.sentence.clone()}
            data-point={Pointed::Entry(line.number).to_string()}
        >
            <span class="at">{ format!("{}.{:02}", hundredths / 100, hundredths % 100) }</span>
            <span class="what">
                if !line.partner.is_empty() {
                    <span aria-hidden="true">{ arrow }</span>
                    <span class="unseen">{ way }</span>
                    { format!("{}{colon}", line.partner) }
                }
                { &line.content }
            </span>
            <span class="outcome">{ &line.outcome }</span>
        </li>
    }
}
