//! The page "A rumor among 100,000": a guess, the same rumor in three rooms, and what changes it.

use std::rc::Rc;

use gloo_timers::callback::Timeout;
use yew::prelude::*;

use crate::base::english::{counted, grouped};
use crate::command::NODES_MAX;
use crate::components::widgets::controls::{check, choice, heads, index_of, press};
use crate::components::widgets::handlers::{store, store_on_click, typed};
use crate::components::widgets::shapes::shapes;
use crate::display::crowd::{CHART, curves};
use crate::experiments::crowd::{CrowdConditions, CrowdSpread, Crowds, DEAD, NEVER, SIZES};
use crate::experiments::job::Job;
use crate::page::action::{Action, CrowdAction};
use picture::{Picture, colours};

mod picture;

/// The time for which a round is shown while the rumor plays, in milliseconds.
const ROUND_MS: u32 = 700;
/// The answers to choose from; the first is right.
const GUESSES: [&str; 3] = [
    "6 times as long",
    "100 times as long",
    "10,000 times as long",
];
/// The numbers of others that a node can tell.
const FANOUTS: [u32; 4] = [1, 2, 3, 4];
/// The shares of lost messages, in percent.
const LOSSES: [u32; 5] = [0, 10, 20, 30, 50];
/// The numbers of rounds for which the room can be split.
const SPLITS: [u32; 4] = [0, 10, 20, 40];

/// The page's data.
#[derive(Debug, Default)]
pub struct CrowdWindow {
    /// The three rooms, with their results so far.
    pub job: Option<Job<Crowds>>,
}

/// The content of the page.
pub(crate) fn crowd_page(
    dispatch: &Callback<Action>,
    window: &CrowdWindow,
    is_dark: bool,
    is_still: bool,
) -> Html {
    let job = window.job.as_ref();
    let done = job.filter(|job| job.is_over());
    let outcomes = done.map_or_else(Vec::new, |job| job.work.outcomes.clone());
    let given = job.map(|job| job.work.given);
    html! { <div class="crowds"><Experiment {dispatch} {given} {outcomes} {is_dark} {is_still} /></div> }
}

#[derive(PartialEq, Properties)]
struct ExperimentProps {
    dispatch: Callback<Action>,
    /// What happens in the rooms; `None` before the start.
    given: Option<CrowdConditions>,
    /// The results, once there are all three.
    outcomes: Vec<Rc<CrowdSpread>>,
    is_dark: bool,
    is_still: bool,
}

#[component]
fn Experiment(props: &ExperimentProps) -> Html {
    let (dispatch, is_dark) = (&props.dispatch, &props.is_dark);
    let guess = use_state_eq(|| None);
    // The last results stay on the screen while the next ones are computed.
    let shown = use_state_eq(|| {
        let before = |size| {
            let mut room = CrowdSpread::before(size);
            room.rounds[0] = 0;
            Rc::new(room)
        };
        SIZES.iter().map(before).collect::<Vec<_>>()
    });
    let rooms = use_memo((*shown).clone(), |shown| {
        let room = |outcome: &Rc<CrowdSpread>| (outcome.rounds.len(), outcome.heard());
        shown.iter().map(room).collect::<Vec<_>>()
    });
    let last = rooms.iter().map(|(_, heard)| heard.len() - 1);
    let last = last.max().unwrap_or(0);
    let (now, is_playing) = (use_state_eq(|| 0_usize), use_state_eq(|| false));
    // The answer is told once the rumor has been watched to its end.
    let is_told = use_state_eq(|| false);
    let (size, chosen) = (use_state_eq(|| SIZES.len() - 1), use_state_eq(|| None));
    {
        let (shown, now, is_playing) = (shown.clone(), now.clone(), is_playing.clone());
        let (is_still, chosen) = (props.is_still, chosen.clone());
        use_effect_with(props.outcomes.clone(), move |outcomes| {
            if !outcomes.is_empty() {
                shown.set(outcomes.clone());
                chosen.set(None);
                now.set(if is_still { usize::MAX } else { 0 });
                is_playing.set(!is_still);
            }
        });
    }
    {
        let (now, is_playing, is_told) = (now.clone(), is_playing.clone(), is_told.clone());
        use_effect_with((*now, *is_playing, last), move |(at, plays, last)| {
            let (at, is_over) = (*at, at >= last && *last > 0);
            if is_over {
                is_playing.set(false);
                is_told.set(true);
            }
            let next = move || now.set(at + 1);
            let next = (*plays && !is_over).then(|| Timeout::new(ROUND_MS, next));
            move || drop(next)
        });
    }
    let outcome = &shown[*size];
    let (given, is_asked) = (props.given.unwrap_or_default(), props.given.is_some());
    let round = (*now).min(last);
    let is_waiting = is_asked && props.outcomes.is_empty();
    let heard = |at: usize| {
        let (_, heard) = &rooms[at];
        heard[round.min(heard.len() - 1)]
    };
    // The slider is as long as the slowest room needs.
    let latest = match rooms[*size].1.len() - 1 {
        latest if latest < round => format!(", the last in round {latest}"),
        _ => String::new(),
    };
    let reading = format!(
        "Round {round}: {} of {} have heard{latest}",
        grouped(heard(*size).into()),
        grouped(outcome.rounds.len() as u64)
    );
    let sizes = SIZES.iter().enumerate().map(|(at, people)| {
        let (size, chosen) = (size.clone(), chosen.clone());
        let is_on = at == *size;
        let onclick = move |_: MouseEvent| {
            size.set(at);
            chosen.set(None);
        };
        html! {
            <button type="button" class="segment" aria-pressed={is_on.to_string()} {onclick}>
                { grouped(people.nodes.into()) }
            </button>
        }
    });
    let on_play = {
        let (now, is_playing) = (now.clone(), is_playing.clone());
        move |_: MouseEvent| {
            if round == last {
                now.set(0);
            }
            is_playing.set(!*is_playing);
        }
    };
    let on_round = {
        let (now, is_playing) = (now.clone(), is_playing.clone());
        move |event: InputEvent| {
            is_playing.set(false);
            now.set(typed(&event).parse().unwrap_or(0));
        }
    };
    let key = colours(outcome, round, &[], *is_dark).key().into_iter();
    let key = key.map(
        |(colour, is)| html! { <span><i style={format!("background: {colour}")} />{ is }</span> },
    );
    let choose = store(&chosen).reform(Some);
    html! {
        <>
            <div class="crowd-stage">
                <div class="crowd-main">
                    <Picture
                        outcome={Rc::clone(outcome)}
                        now={round}
                        heard={rooms[*size].1.clone()}
                        {is_dark}
                        chosen={*chosen}
                        on_choice={choose.clone()}
                    />
                    <div class="crowd-time">
                        <button
                            type="button"
                            class={classes!(is_asked.then_some("primary"))}
                            disabled={last == 0}
                            onclick={on_play}
                        >
                            { if *is_playing { "Pause" } else { "Play" } }
                        </button>
                        <input
                            type="range"
                            min="0"
                            max={last.to_string()}
                            value={round.to_string()}
                            disabled={last == 0}
                            aria-label="Round"
                            aria-valuetext={reading.clone()}
                            oninput={on_round}
                        />
                    </div>
                    <p class="crowd-now" aria-hidden="true">{ for key }</p>
                </div>
                <div class="crowd-side">
                    if is_asked {
                        <p class="crowd-caption" aria-hidden="true">{ reading }</p>
                        <div class="views" role="group" aria-label="Number of people in the picture">{ for sizes }</div>
                        <svg
                            class="chart"
                            viewBox={format!("0 0 {} {}", CHART.0, CHART.1)}
                            role="img"
                            aria-label="The share of people who have heard, round by round, in the three rooms"
                        >
                            { shapes(&curves(&rooms, round)) }
                        </svg>
                    } else {
                        { question(dispatch, &guess) }
                    }
                    <div role="status" class="crowd-answer">
                        if is_waiting {
                            <p>{ "Simulating 100,000 people…" }</p>
                        } else if *is_told {
                            { answer(*guess, given, &rooms, shown[SIZES.len() - 1].goes_on) }
                        }
                    </div>
                    if let Some(node) = chosen.filter(|_| last > 0) {
                        { card(outcome, node, round, &choose) }
                    } else if last > 0 {
                        <p class="note">
                            { "Each dot is a person, and each ring a round. Pick someone to see the way that the news took." }
                        </p>
                    }
                    if *is_told { <h3>{ "What if…" }</h3>{ condition_controls(dispatch, given) } }
                </div>
            </div>
            if *is_told { { figures(&shown, &rooms) }{ commands(dispatch, given, *size) } }
        </>
    }
}

/// The question, with the answers to choose from.
fn question(dispatch: &Callback<Action>, guess: &UseStateHandle<Option<usize>>) -> Html {
    let guesses = GUESSES.iter().enumerate().map(|(at, text)| {
        let is_on = **guess == Some(at);
        let onclick = store_on_click(guess, Some(at));
        html! { <button type="button" class="guess" aria-pressed={is_on.to_string()} {onclick}>{ *text }</button> }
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
            <button type="button" class="primary" onclick={press(dispatch, Action::Crowd(start))}>{ "Start" }</button>
        </div>
    }
}

/// The answer to the question, and the idea by its name.
fn answer(
    guess: Option<usize>,
    given: CrowdConditions,
    rooms: &[(usize, Vec<u32>)],
    goes_on: bool,
) -> Html {
    let rounds = |at: usize| rooms[at].1.len() - 1;
    let (few, many) = (rounds(0), rounds(SIZES.len() - 1));
    let reached = grouped(rooms[SIZES.len() - 1].1[many].into());
    if given != CrowdConditions::default() {
        let rounds = counted(many as u64, "round");
        let said = if goes_on {
            format!(
                "After {rounds} the rumor is still spreading. So far it has reached {reached} of 100,000 people."
            )
        } else {
            format!(
                "Now the rumor lasts {rounds} among 100,000 people, and reaches {reached} of them."
            )
        };
        return html! { <p>{ said }</p> };
    }
    let guessed = match guess {
        None => format!("About {}. ", GUESSES[0]),
        Some(0) => format!("Right: about {}. ", GUESSES[0]),
        Some(at) => format!("You guessed {}; it is about {}. ", GUESSES[at], GUESSES[0]),
    };
    html! {
        <>
            <p><strong>{ format!("{guessed}It took {many} rounds instead of {few}.") }</strong></p>
            <p>
                { format!("At first, each round triples those who know: exponential spread. Ten times as many people \
                    need only a few more rounds: logarithmic time. It reached {reached} of 100,000; \
                    nobody picked those at the rim.") }
            </p>
            <p class="note">{ "This is why Cassandra and Consul can keep thousands of servers informed by gossip." }</p>
        </>
    }
}

/// The numbers of the three rooms.
fn figures(shown: &[Rc<CrowdSpread>], rooms: &[(usize, Vec<u32>)]) -> Html {
    let rows = shown.iter().zip(rooms).map(|(outcome, (nodes, heard))| {
        let reached = heard[heard.len() - 1];
        let each = |number: u64| format!("{:.1}", number as f64 / *nodes as f64);
        // Rounded down, so that 100% means everyone.
        let tenths = u64::from(reached) * 1_000 / *nodes as u64;
        let arrived = outcome.sent - outcome.lost;
        let repeats = arrived.saturating_sub(u64::from(reached) - 1);
        html! {
            <tr>
                <th scope="row">{ grouped(*nodes as u64) }</th>
                <td>{ outcome.goes_on.then_some("over ") }{ heard.len() - 1 }</td>
                <td>{ format!("{}.{}%", tenths / 10, tenths % 10) }</td>
                <td>{ each(outcome.sent) }</td>
                <td>{ each(repeats) }</td>
                <td>{ format!("{} B", outcome.bytes / *nodes as u64) }</td>
            </tr>
        }
    });
    html! {
        <table class="numbers">
            <caption class="unseen">{ "The rumor in the three rooms" }</caption>
            { heads("", &["People", "Rounds", "Heard", "Messages each", "Repeats each", "Traffic each"]) }
            <tbody>{ for rows }</tbody>
        </table>
    }
}

/// The controls that change the rooms.
fn condition_controls(dispatch: &Callback<Action>, given: CrowdConditions) -> Html {
    let begin = |change: fn(&mut CrowdConditions, usize)| {
        dispatch.reform(move |at| {
            let mut given = given;
            change(&mut given, at);
            Action::Crowd(CrowdAction::Begin(given))
        })
    };
    let fanouts = FANOUTS.map(|fanout| counted(fanout.into(), "other").into());
    let losses = LOSSES.map(|loss| match loss {
        0 => "none".into(),
        loss => format!("{loss}%").into(),
    });
    let splits = SPLITS.map(|rounds| match rounds {
        0 => "no".into(),
        rounds => format!("for {rounds} rounds").into(),
    });
    let other = CrowdConditions {
        seed: given.seed + 1,
        ..given
    };
    let on_fanout = begin(|given, at| given.fanout = FANOUTS[at]);
    let on_loss = begin(|given, at| given.loss = LOSSES[at]);
    let on_split = begin(|given, at| given.split = SPLITS[at]);
    let crash = begin(|given, at| given.has_crash = at == 1);
    html! {
        <div class="crowd-choices">
            { choice("crowd-fanout", "field column", "Each tells", fanouts.to_vec(), index_of(FANOUTS, given.fanout), on_fanout) }
            { choice("crowd-loss", "field column", "Lost messages", losses.to_vec(), index_of(LOSSES, given.loss), on_loss) }
            { choice("crowd-split", "field column", "Split into two halves", splits.to_vec(), index_of(SPLITS, given.split), on_split) }
            { check("crowd-crash", "A tenth has crashed", given.has_crash, crash.reform(usize::from)) }
            <button type="button" onclick={press(dispatch, Action::Crowd(CrowdAction::Begin(other)))}>
                { "Pick others at random" }
            </button>
        </div>
    }
}

/// The commands of a room, and the way to open it.
fn commands(dispatch: &Callback<Action>, given: CrowdConditions, size: usize) -> Html {
    let room = &SIZES[size];
    html! {
        <details>
            <summary>{ format!("Commands of the room of {}", grouped(room.nodes.into())) }</summary>
            <pre>{ given.commands(room) }</pre>
            if room.nodes <= NODES_MAX {
                <button type="button" onclick={press(dispatch, Action::Crowd(CrowdAction::Open(size)))}>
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

/// What happened to a node, with the nodes that it heard from and told.
fn card(outcome: &CrowdSpread, node: usize, now: usize, choose: &Callback<usize>) -> Html {
    let name = |node: usize| {
        let onclick = choose.reform(move |_: MouseEvent| node);
        html! { <button type="button" class="small" {onclick}>{ outcome.person(node) }</button> }
    };
    let (way, told) = (outcome.way(node), outcome.told_by(node));
    let said = match outcome.rounds[node] {
        0 => "had the news first".to_owned(),
        DEAD => "had crashed".to_owned(),
        NEVER => "never heard: no message reached this one".to_owned(),
        round if usize::from(round) > now => format!("will hear in round {round}"),
        round => format!("heard in round {round}"),
    };
    html! {
        <section class="crowd-card" aria-label="One person">
            <p aria-live="polite"><strong>{ outcome.person(node) }</strong>{ format!(" {said}.") }</p>
            if way.len() > 1 {
                <p>
                    { "The way of the news: " }
                    { for way[1..].iter().rev().map(|node| html! { <>{ name(*node) }{ "→ " }</> }) }
                    { outcome.person(node) }
                </p>
            }
            if !told.is_empty() {
                <p>{ "Told first: " }{ for told.iter().map(|node| name(*node)) }</p>
            }
        </section>
    }
}
