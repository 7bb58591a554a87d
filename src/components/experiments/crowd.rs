//! The page "A rumor among 100,000": a guess, the same rumor in three rooms, and what changes it.

use std::rc::Rc;

use gloo_events::{EventListener, EventListenerOptions, EventListenerPhase};
use gloo_timers::callback::Timeout;
use wasm_bindgen::JsCast;
use yew::prelude::*;

use crate::base::english::{counted, grouped};
use crate::base::text::printable;
use crate::command::NODES_MAX;
use crate::components::widgets::controls::{
    button, checkbox, index_or_zero, labelled_select, named_table_head, send_on_click,
};
use crate::components::widgets::handlers::{state_setter, store_on_click, target_value};
use crate::components::widgets::keys::renewed_with;
use crate::components::widgets::shapes::shape_elements;
use crate::draw::crowd::{CHART, curves};
use crate::experiments::crowd::{CrowdConditions, CrowdSpread, DEAD, NEVER, SIZES};
use crate::page::action::{Action, Dialog, Place};
use crate::page::experiments::action::CrowdAction;
use crate::page::experiments::state::CrowdPageState;
use crate::runs::link::Extent;
use own_book::OwnBookForm;
use picture::{CrowdPicture, colour_scale_for};

mod own_book;
mod picture;

/// The columns of the table of rooms. A narrow window leaves out the details.
const COLUMNS: [(&str, &str); 6] = [
    ("", "People"),
    ("", "Rounds"),
    ("", "Heard"),
    ("", "Messages each"),
    ("detail", "Repeats each"),
    ("detail", "Traffic each"),
];

/// The time for which a round is shown while the rumor plays, in milliseconds.
const ROUND_MS: u32 = 700;
/// The answers to choose from; the first is right.
const GUESSES: [&str; 3] = [
    "6 times as long",
    "100 times as long",
    "10,000 times as long",
];
/// The choices for the number of others that each node tells.
const FANOUTS: [u32; 4] = [1, 2, 3, 4];
/// The shares of lost messages, in percent.
const LOSS_PERCENTS: [u32; 5] = [0, 10, 20, 30, 50];
/// The numbers of rounds for which the room can be split.
const SPLIT_ROUNDS: [u32; 4] = [0, 10, 20, 40];

/// The page. A visitor who comes by the path of the first minute brings a `title`, and one who comes by a link gets that of its sender.
///
/// With `skips_animation` the rumor is shown at its end and does not play by itself.
pub(crate) fn crowd_page(
    dispatch: &Callback<Action>,
    state: &CrowdPageState,
    title: Option<String>,
    is_by_link: bool,
    is_dark: bool,
    skips_animation: bool,
) -> Html {
    let job = state.job.as_ref();
    let finished_job = job.filter(|job| job.is_over());
    let spreads = finished_job.map_or_else(Vec::new, |job| job.work.outcomes.clone());
    let conditions = job.map(|job| job.work.given);
    // Another title is another rumor, which has not been watched to its end.
    let subject = title.clone().unwrap_or_default();
    let experiment = html! {
        <CrowdExperiment {dispatch} {conditions} {spreads} {title} {is_by_link} {is_dark} {skips_animation} />
    };
    html! { <div class="crowds">{ renewed_with(&subject, experiment) }</div> }
}

#[derive(PartialEq, Properties)]
struct CrowdExperimentProps {
    dispatch: Callback<Action>,
    /// What happens in the rooms; `None` before the start.
    conditions: Option<CrowdConditions>,
    /// The results, once there are all three.
    spreads: Vec<Rc<CrowdSpread>>,
    title: Option<String>,
    /// The visitor has not come by the path of the first minute, and so gets a field for a book.
    is_by_link: bool,
    is_dark: bool,
    skips_animation: bool,
}

/// The index of the largest room among [`SIZES`].
const LARGEST_ROOM_INDEX: usize = SIZES.len() - 1;

/// The spread of the rumor in one room.
#[derive(Clone, PartialEq)]
struct RoomResult {
    spread: Rc<CrowdSpread>,
    /// The number of people who had heard after each round.
    heard_by_round: Vec<u32>,
}

impl RoomResult {
    fn new(spread: &Rc<CrowdSpread>) -> Self {
        Self {
            spread: Rc::clone(spread),
            heard_by_round: spread.heard(),
        }
    }

    /// Returns the rooms before the first run: only the first person has the news.
    fn all_before_start() -> Vec<Self> {
        let before_start = |size| {
            let mut spread = CrowdSpread::before(size);
            spread.rounds[0] = 0;
            Self::new(&Rc::new(spread))
        };
        SIZES.iter().map(before_start).collect()
    }

    fn population(&self) -> usize {
        self.spread.rounds.len()
    }

    /// Returns the last round in which anyone heard.
    fn last_round(&self) -> usize {
        self.heard_by_round.len() - 1
    }

    /// Returns the number of people who have heard in the end.
    fn reached_count(&self) -> u32 {
        self.heard_by_round[self.last_round()]
    }

    /// Returns a sentence on how many have heard after a round, which may be later than this room's last.
    fn progress_text(&self, round: usize) -> String {
        let last_round = self.last_round();
        let ending = if last_round < round {
            format!(", the last in round {last_round}")
        } else {
            String::new()
        };
        format!(
            "Round {round}: {} of {} have heard{ending}",
            grouped(self.heard_by_round[round.min(last_round)].into()),
            grouped(self.population() as u64)
        )
    }
}

/// The playback of the rumor, round by round.
#[derive(Clone)]
struct Playback {
    /// The current round; it may be beyond the last.
    round: UseStateHandle<usize>,
    is_playing: UseStateHandle<bool>,
    /// The rumor has been watched to its end at least once.
    has_ever_finished: bool,
}

/// Returns a playback that advances by a round every [`ROUND_MS`] while it plays, and stops at `last_round`.
#[hook]
fn use_playback(last_round: usize) -> Playback {
    let has_ever_finished = use_state_eq(|| false);
    let playback = Playback {
        round: use_state_eq(|| 0),
        is_playing: use_state_eq(|| false),
        has_ever_finished: *has_ever_finished,
    };
    let handles = playback.clone();
    use_effect_with(
        (*playback.round, *playback.is_playing, last_round),
        move |&(round, is_playing, last_round)| {
            let is_at_end = round >= last_round && last_round > 0;
            if is_at_end {
                handles.is_playing.set(false);
                has_ever_finished.set(true);
            }
            let advance = move || handles.round.set(round + 1);
            let timer = (is_playing && !is_at_end).then(|| Timeout::new(ROUND_MS, advance));
            move || drop(timer)
        },
    );
    let round = playback.round.setter();
    use_effect_with(*playback.is_playing, move |is_playing| {
        let listener = is_playing.then(|| skip_on_page_down(round));
        move || drop(listener)
    });
    playback
}

/// Lets Page Down skip to the answer, before a plan can take the key for its next part.
fn skip_on_page_down(round: UseStateSetter<usize>) -> Option<EventListener> {
    let window = web_sys::window()?;
    let options = EventListenerOptions {
        phase: EventListenerPhase::Capture,
        passive: false,
    };

    Some(EventListener::new_with_options(
        &window,
        "keydown",
        options,
        move |event| {
            if event
                .dyn_ref::<KeyboardEvent>()
                .is_some_and(|event| event.key() == "PageDown")
            {
                event.prevent_default();
                event.stop_propagation();
                round.set(usize::MAX);
            }
        },
    ))
}

/// The picture of a room with its playback, and beside it the question or the answer.
#[component]
fn CrowdExperiment(props: &CrowdExperimentProps) -> Html {
    let dispatch = &props.dispatch;
    let is_dark = props.is_dark;
    let guess_index = use_state_eq(|| None);
    // The last results stay on the screen while the next ones are computed.
    let rooms = use_state_eq(RoomResult::all_before_start);
    let room_index = use_state_eq(|| LARGEST_ROOM_INDEX);
    let selected_node = use_state_eq(|| None);
    // The slider is as long as the slowest room needs.
    let last_round = rooms.iter().map(RoomResult::last_round).max().unwrap_or(0);
    let playback = use_playback(last_round);
    use_new_results(props, &rooms, &selected_node, &playback);

    let room = &rooms[*room_index];
    let conditions = props.conditions.unwrap_or_default();
    let has_started = props.conditions.is_some();
    let round = (*playback.round).min(last_round);
    let progress_text = room.progress_text(round);
    let on_select = state_setter(&selected_node).reform(Some);

    html! {
        <>
            <div class="crowd-stage">
                <div class="crowd-main">
                    <CrowdPicture
                        spread={Rc::clone(&room.spread)}
                        {round}
                        heard_by_round={room.heard_by_round.clone()}
                        {is_dark}
                        selected={*selected_node}
                        on_select={on_select.clone()}
                    />
                    { playback_controls(&playback, last_round, has_started && props.title.is_none(), &progress_text) }
                    { colour_legend(&room.spread, round, is_dark) }
                </div>
                <div class="crowd-side">
                    if let Some(title) = &props.title {
                        { visitors_rumor(dispatch, title, conditions, &rooms, playback.has_ever_finished) }
                        if props.is_by_link { <OwnBookForm {dispatch} /> }
                    }
                    if has_started {
                        <p class="crowd-caption" aria-hidden="true">{ progress_text }</p>
                        { room_buttons(&room_index, &selected_node) }
                        { spread_chart(&rooms, round) }
                    } else {
                        { guess_form(dispatch, &guess_index) }
                    }
                    { answer_region(props, *guess_index, &rooms, playback.has_ever_finished) }
                    if let Some(node) = selected_node.filter(|_| last_round > 0) {
                        { person_card(&room.spread, node, round, &on_select) }
                    } else if last_round > 0 {
                        <p class="note">
                            { "Each dot is a person, and each ring a round. Pick someone to see the way that the news took." }
                        </p>
                    }
                    if playback.has_ever_finished {
                        <h3>{ "What if…" }</h3>
                        { condition_controls(dispatch, conditions) }
                    }
                </div>
            </div>
            if playback.has_ever_finished {
                { results_table(&rooms) }
                { room_commands(dispatch, conditions, *room_index) }
            }
        </>
    }
}

/// Shows new results when they arrive: clears the selection, and plays the rumor from its beginning or skips to its end.
#[hook]
fn use_new_results(
    props: &CrowdExperimentProps,
    rooms: &UseStateHandle<Vec<RoomResult>>,
    selected_node: &UseStateHandle<Option<usize>>,
    playback: &Playback,
) {
    let rooms = rooms.clone();
    let selected_node = selected_node.clone();
    let playback = playback.clone();
    let skips_animation = props.skips_animation;
    use_effect_with(props.spreads.clone(), move |spreads| {
        if !spreads.is_empty() {
            rooms.set(spreads.iter().map(RoomResult::new).collect());
            selected_node.set(None);
            // The round is cut to the last one where it is shown.
            playback
                .round
                .set(if skips_animation { usize::MAX } else { 0 });
            playback.is_playing.set(!skips_animation);
        }
    });
}

/// The buttons that choose the room in the picture. Each also clears the selection.
fn room_buttons(
    room_index: &UseStateHandle<usize>,
    selected_node: &UseStateHandle<Option<usize>>,
) -> Html {
    let size_buttons = SIZES.iter().enumerate().map(|(index, size)| {
        let room_index = room_index.clone();
        let selected_node = selected_node.clone();
        let is_pressed = index == *room_index;
        let onclick = move |_: MouseEvent| {
            room_index.set(index);
            selected_node.set(None);
        };
        html! {
            <button type="button" class="segment" aria-pressed={is_pressed.to_string()} {onclick}>
                { grouped(size.nodes.into()) }
            </button>
        }
    });

    html! { <div class="views" role="group" aria-label="Number of people in the picture">{ for size_buttons }</div> }
}

/// The meanings of the colours in the picture.
fn colour_legend(spread: &CrowdSpread, round: usize, is_dark: bool) -> Html {
    // The legend does not depend on the numbers of those who have heard.
    let legend = colour_scale_for(spread, round, &[], is_dark)
        .key()
        .into_iter();
    let legend = legend.map(|(colour, meaning)| {
        html! { <span><i style={format!("background: {colour}")} />{ meaning }</span> }
    });

    html! { <p class="crowd-now" aria-hidden="true">{ for legend }</p> }
}

/// The live region that says that the rooms are being simulated, and gives the answer once the rumor has played.
fn answer_region(
    props: &CrowdExperimentProps,
    guess_index: Option<usize>,
    rooms: &[RoomResult],
    has_ever_finished: bool,
) -> Html {
    let conditions = props.conditions.unwrap_or_default();
    let is_simulating = props.conditions.is_some() && props.spreads.is_empty();

    html! {
        <div role="status" class="crowd-answer">
            if is_simulating {
                <p>{ "Simulating 100,000 people…" }</p>
            } else if has_ever_finished && props.title.is_none() {
                { answer(guess_index, conditions, rooms) }
            }
        </div>
    }
}

/// The play button and the slider of rounds. Screen readers announce `progress_text` as the slider's value.
fn playback_controls(
    playback: &Playback,
    last_round: usize,
    is_play_primary: bool,
    progress_text: &str,
) -> Html {
    let round = (*playback.round).min(last_round);
    let onclick = {
        let playback = playback.clone();
        move |_: MouseEvent| {
            if round == last_round {
                playback.round.set(0);
            }
            playback.is_playing.set(!*playback.is_playing);
        }
    };
    let oninput = {
        let playback = playback.clone();
        move |event: InputEvent| {
            playback.is_playing.set(false);
            playback
                .round
                .set(target_value(&event).parse().unwrap_or(0));
        }
    };
    html! {
        <div class="crowd-time">
            <button
                type="button"
                class={classes!(is_play_primary.then_some("primary"))}
                disabled={last_round == 0}
                {onclick}
            >
                { if *playback.is_playing { "Pause" } else { "Play" } }
            </button>
            <input
                type="range"
                min="0"
                max={last_round.to_string()}
                value={round.to_string()}
                disabled={last_round == 0}
                aria-label="Round"
                aria-valuetext={progress_text.to_owned()}
                {oninput}
            />
        </div>
    }
}

/// The share of people who have heard, up to `round`, as a curve for each room.
fn spread_chart(rooms: &[RoomResult], round: usize) -> Html {
    let (width, height) = CHART;
    let series: Vec<_> = rooms
        .iter()
        .map(|room| (room.population(), room.heard_by_round.clone()))
        .collect();
    html! {
        <svg
            class="chart"
            viewBox={format!("0 0 {width} {height}")}
            role="img"
            aria-label="The share of people who have heard, round by round, in the three rooms"
        >
            { shape_elements(&curves(&series, round)) }
        </svg>
    }
}

/// The question, with the answers to choose from.
fn guess_form(dispatch: &Callback<Action>, guess_index: &UseStateHandle<Option<usize>>) -> Html {
    let guesses = GUESSES.iter().enumerate().map(|(index, text)| {
        let is_pressed = **guess_index == Some(index);
        let onclick = store_on_click(guess_index, Some(index));
        html! { <button type="button" class="guess" aria-pressed={is_pressed.to_string()} {onclick}>{ *text }</button> }
    });
    let start = CrowdAction::Begin(CrowdConditions::default());
    html! {
        <div class="crowd-question">
            <p>
                { "Ada has a new favourite book and tells three others, picked at random. Each of them tells three \
                   more, and so on. Among 10 people, everyone has heard after 3 rounds." }
            </p>
            <h3 id="crowd-question">{ "How long does the rumor take among 100,000?" }</h3>
            <div class="crowd-guesses" role="group" aria-labelledby="crowd-question">{ for guesses }</div>
            <button type="button" class="primary" onclick={send_on_click(dispatch, Action::Crowd(start))}>
                { "Start" }
            </button>
        </div>
    }
}

/// The end of the path through the first minute: what has become of the visitor's favourite, and where to go on.
fn visitors_rumor(
    dispatch: &Callback<Action>,
    title: &str,
    conditions: CrowdConditions,
    rooms: &[RoomResult],
    is_over: bool,
) -> Html {
    let title = html! { <cite translate="no">{ printable(title).into_owned() }</cite> };
    let largest = &rooms[LARGEST_ROOM_INDEX];
    let reached = grouped(largest.reached_count().into());
    let told = counted(conditions.fanout.into(), "other");
    let rounds = format!(
        " That took {} of telling. Ten people need {}.",
        counted(largest.last_round() as u64, "round"),
        rooms[0].last_round()
    );

    html! {
        <div class="crowd-path" role="status">
            if is_over {
                <p><strong>{ format!("{reached} of 100,000 have heard of ") }{ title }{ "." }</strong>{ rounds }</p>
                if largest.reached_count() < 100_000 && !largest.spread.goes_on {
                    <p>
                        { "Everyone tells it only once here, so some are never told. Protocols that repeat reach them too." }
                    </p>
                }
                <p>
                    { "Gossip is good for large groups: it needs no centre, each member does little, and news finds a way around \
                       failures. That is how Cassandra and Consul keep thousands of servers informed." }
                </p>
                <p class="crowd-onward">
                    { button(dispatch, "primary", "Learn how it works", Action::Go(Place::Learn)) }
                    { button(dispatch, "", "Share this", Action::Dialog(Some(Dialog::Share(Extent::default())))) }
                </p>
            } else {
                <p>
                    <strong>{ format!("Ada tells {told} about ") }{ title }{ "." }</strong>
                    { " Each of them does the same once, with people picked at random. Every dot is a person." }
                </p>
            }
        </div>
    }
}

/// The answer to the question, with the names of the ideas behind it; under other conditions, what the rumor did then.
fn answer(guess_index: Option<usize>, conditions: CrowdConditions, rooms: &[RoomResult]) -> Html {
    let largest = &rooms[LARGEST_ROOM_INDEX];
    let rounds_in_smallest = rooms[0].last_round();
    let rounds_in_largest = largest.last_round();
    let reached_count = grouped(largest.reached_count().into());
    if conditions != CrowdConditions::default() {
        let rounds = counted(rounds_in_largest as u64, "round");
        let sentence = if largest.spread.goes_on {
            format!(
                "After {rounds} the rumor is still spreading. So far it has reached {reached_count} of 100,000 people."
            )
        } else {
            format!(
                "Now the rumor lasts {rounds} among 100,000 people, and reaches {reached_count} of them."
            )
        };
        return html! { <p>{ sentence }</p> };
    }
    let guess_verdict = match guess_index {
        None => format!("About {}. ", GUESSES[0]),
        Some(0) => format!("Right: about {}. ", GUESSES[0]),
        Some(index) => format!(
            "You guessed {}; it is about {}. ",
            GUESSES[index], GUESSES[0]
        ),
    };
    html! {
        <>
            <p>
                <strong>
                    { format!("{guess_verdict}It took {rounds_in_largest} rounds instead of {rounds_in_smallest}.") }
                </strong>
            </p>
            <p>
                { format!("At first, each round triples those who know: exponential spread. Ten times as many people \
                    need only a few more rounds: logarithmic time. It reached {reached_count} of 100,000; \
                    nobody picked those at the rim.") }
            </p>
            <p class="note">{ "This is why Cassandra and Consul can keep thousands of servers informed by gossip." }</p>
        </>
    }
}

/// The numbers of the three rooms.
fn results_table(rooms: &[RoomResult]) -> Html {
    let rows = rooms.iter().map(|room| {
        let spread = &room.spread;
        let population = room.population();
        let reached_count = room.reached_count();
        let per_person = |number: u64| format!("{:.1}", number as f64 / population as f64);
        // Rounded down, so that 100% means everyone.
        let reached_permille = u64::from(reached_count) * 1_000 / population as u64;
        let arrived = spread.sent - spread.lost;
        let repeats = arrived.saturating_sub(u64::from(reached_count) - 1);
        html! {
            <tr>
                <th scope="row">{ grouped(population as u64) }</th>
                <td>{ spread.goes_on.then_some("over ") }{ room.last_round() }</td>
                <td>{ format!("{}.{}%", reached_permille / 10, reached_permille % 10) }</td>
                <td>{ per_person(spread.sent) }</td>
                <td class="detail">{ per_person(repeats) }</td>
                <td class="detail">{ format!("{} B", spread.bytes / population as u64) }</td>
            </tr>
        }
    });
    html! {
        <table class="numbers">
            <caption class="unseen">{ "The rumor in the three rooms" }</caption>
            { named_table_head(&COLUMNS) }
            <tbody>{ for rows }</tbody>
        </table>
    }
}

/// The controls that change the rooms.
fn condition_controls(dispatch: &Callback<Action>, conditions: CrowdConditions) -> Html {
    let rerun_with = |change: fn(&mut CrowdConditions, usize)| {
        dispatch.reform(move |index| {
            let mut conditions = conditions;
            change(&mut conditions, index);
            Action::Crowd(CrowdAction::Begin(conditions))
        })
    };
    let fanouts = FANOUTS.map(|fanout| counted(fanout.into(), "other").into());
    let losses = LOSS_PERCENTS.map(|loss| match loss {
        0 => "none".into(),
        loss => format!("{loss}%").into(),
    });
    let splits = SPLIT_ROUNDS.map(|rounds| match rounds {
        0 => "no".into(),
        rounds => format!("for {rounds} rounds").into(),
    });
    let reseeded = CrowdConditions {
        seed: conditions.seed + 1,
        ..conditions
    };
    let on_fanout = rerun_with(|conditions, index| conditions.fanout = FANOUTS[index]);
    let on_loss = rerun_with(|conditions, index| conditions.loss = LOSS_PERCENTS[index]);
    let on_split = rerun_with(|conditions, index| conditions.split = SPLIT_ROUNDS[index]);
    let on_crash = rerun_with(|conditions, index| conditions.has_crash = index == 1);
    let fanout_index = index_or_zero(FANOUTS, conditions.fanout);
    let loss_index = index_or_zero(LOSS_PERCENTS, conditions.loss);
    let split_index = index_or_zero(SPLIT_ROUNDS, conditions.split);
    html! {
        <div class="crowd-choices">
            { labelled_select("crowd-fanout", "field column", "Each tells", fanouts.to_vec(), fanout_index, on_fanout) }
            { labelled_select("crowd-loss", "field column", "Lost messages", losses.to_vec(), loss_index, on_loss) }
            { labelled_select("crowd-split", "field column", "Split into two halves", splits.to_vec(), split_index, on_split) }
            { checkbox("crowd-crash", "A tenth has crashed", conditions.has_crash, on_crash.reform(usize::from)) }
            <button type="button" onclick={send_on_click(dispatch, Action::Crowd(CrowdAction::Begin(reseeded)))}>
                { "Pick others at random" }
            </button>
        </div>
    }
}

/// The commands that set up a room, and a button that opens it if the page can hold it.
fn room_commands(
    dispatch: &Callback<Action>,
    conditions: CrowdConditions,
    room_index: usize,
) -> Html {
    let size = &SIZES[room_index];
    html! {
        <details>
            <summary>{ format!("Commands of the room of {}", grouped(size.nodes.into())) }</summary>
            <pre translate="no">{ conditions.commands(size) }</pre>
            if size.nodes <= NODES_MAX {
                <button type="button" onclick={send_on_click(dispatch, Action::Crowd(CrowdAction::Open(room_index)))}>
                    { "Open this run" }
                </button>
            } else {
                <p class="note">
                    { format!("A room in the page holds {} people. The terminal runs this one with watercooler run \
                        FILE --no-log.", grouped(NODES_MAX.into())) }
                </p>
            }
        </details>
    }
}

/// What happened to a person: when they heard, the route of the news from its origin, and whom they told.
fn person_card(
    spread: &CrowdSpread,
    node: usize,
    current_round: usize,
    on_select: &Callback<usize>,
) -> Html {
    let name_button = |node: usize| {
        let onclick = on_select.reform(move |_: MouseEvent| node);
        html! { <button type="button" class="small" {onclick}>{ spread.person(node) }</button> }
    };
    let route = spread.way(node);
    let recipients = spread.told_by(node);
    let status_phrase = match spread.rounds[node] {
        0 => "had the news first".to_owned(),
        DEAD => "had crashed".to_owned(),
        NEVER => "never heard: no message reached this one".to_owned(),
        round if usize::from(round) > current_round => format!("will hear in round {round}"),
        round => format!("heard in round {round}"),
    };
    html! {
        <section class="crowd-card" aria-label="One person">
            <p aria-live="polite"><strong>{ spread.person(node) }</strong>{ format!(" {status_phrase}.") }</p>
            if route.len() > 1 {
                <p>
                    { "The way of the news: " }
                    // The route begins with the person, and ends at the origin.
                    { for route[1..].iter().rev().map(|node| html! { <>{ name_button(*node) }{ "→ " }</> }) }
                    { spread.person(node) }
                </p>
            }
            if !recipients.is_empty() {
                <p>{ "Told first: " }{ for recipients.iter().map(|node| name_button(*node)) }</p>
            }
        </section>
    }
}
