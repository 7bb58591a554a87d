//! Rules for a room that spreads favourite books: for one book, or for all at once.

use super::facts::Facts;
use super::parts::{Button, Headline, Pace, fitting_after};
use super::{activity, buttons, causes, faults};
use crate::analysis::diagnosis::{Awaited, Remedy, is_quiet, missing};
use crate::analysis::news::{Audience, News};
use crate::base::english::{counted, grouped, percent};
use crate::base::time::{SimTime, clock_label, elapsed};
use crate::message::{BookId, NodeId};
use crate::page::action::Action;
use crate::page::subject::action::FollowAction;
use crate::page::subject::following::UNFOLLOWED_MAX;
use crate::page::subject::prospect::{Divide, Stop};
use crate::page::subject::showcase::Progress;
use crate::simulation::{Simulation, Status};

/// Tells that every living node is frozen, and offers to thaw them.
pub(super) fn all_frozen(facts: &Facts<'_>) -> Option<Headline> {
    let summary = &facts.snapshot.summary;
    let are_all_frozen = summary.frozen > 0 && summary.frozen == summary.up as usize;
    (are_all_frozen && facts.run.tells_favourites()).then(|| {
        Headline::new(
            facts
                .action()
                .unwrap_or_else(|| "Everyone is frozen.".to_owned()),
        )
        .result("Time passes, but nobody talks.")
        .button(buttons::remedy(facts, Remedy::Thaw(None)))
    })
}

/// Tells that another book is stuck, although the followed one has reached everyone. Otherwise the room would seem to agree.
pub(super) fn other_book_stuck(facts: &Facts<'_>) -> Option<Headline> {
    let audience = facts.followed.filter(|audience| audience.is_complete())?;
    let divide = causes::left_behind(facts)?;
    let headline = spread(facts, audience).because(causes::of_other_book(facts, &divide));
    Some(headline.button(after_success(facts, audience)))
}

/// Tells that one node has nobody to talk to. "Everyone has heard" would be said of one person.
pub(super) fn too_few(facts: &Facts<'_>) -> Option<Headline> {
    let summary = &facts.snapshot.summary;
    let has_other_headline = match (facts.followed, &facts.book) {
        (Some(audience), _) => facts.stop(audience).is_some(),
        (None, book) => book.is_some(),
    };
    if summary.up > 1 || has_other_headline || !facts.run.tells_favourites() {
        return None;
    }

    let headline = Headline::new(facts.action().unwrap_or_default())
        .result("Gossip needs two running nodes.")
        .button((summary.nodes > 1).then(|| buttons::remedy(facts, Remedy::Restart(None))));
    Some(
        headline
            .about(facts.followed.map(|audience| audience.news))
            .naming(down(facts.run)),
    )
}

/// Tells who still has a favourite that its owner does not have.
pub(super) fn old_book(facts: &Facts<'_>) -> Option<Headline> {
    let audience = facts
        .followed
        .filter(|audience| !audience.news.is_newest(facts.run))?;
    let News {
        origin, version, ..
    } = audience.news;
    let name = facts.name(origin);
    let follow = Action::Follow(FollowAction::Row {
        holder: origin,
        origin,
    });

    let headline = Headline::new(format!(
        "{}, version {version}, is not what {name} says now.",
        audience.title
    ))
    .progress(format!(
        "{} it.",
        count(audience, "still believes", "still believe")
    ))
    .button(Button::new(
        format!("Follow {name}'s current favourite"),
        follow,
    ))
    .about(audience.news)
    .naming([origin]);
    Some(if audience.heard == 0 {
        headline.result("Nobody believes it any more.")
    } else {
        headline
    })
}

/// Tells how the followed book spreads, or else the latest new one.
pub(super) fn one_book(facts: &Facts<'_>) -> Option<Headline> {
    let audience = facts.book.as_ref()?;
    let headline = spread(facts, audience);
    let repair = facts
        .followed
        .filter(|_| headline.has_result())
        .and_then(|audience| faults::repair_after(facts, audience));

    Some(match facts.stop(audience) {
        _ if repair.is_some() => headline.button(repair),
        Some(_) => headline.button(after_stop(facts, audience)),
        None if audience.is_complete() => headline.button(after_success(facts, audience)),
        None => headline.button(buttons::skip_wait(facts, audience)),
    })
}

/// Tells that everyone knows every favourite.
pub(super) fn all_known(facts: &Facts<'_>) -> Option<Headline> {
    let run = facts.run;
    let at = run
        .coverage()
        .converged_at()
        .filter(|_| run.tells_favourites())?;
    let summary = &facts.snapshot.summary;
    let everyone = if summary.up as usize == summary.nodes {
        "Everyone"
    } else {
        "Everyone else"
    };
    let began = facts
        .actions
        .last()
        .map_or(SimTime::ZERO, |given| given.moment.at);
    let (knows, remark) = match activity::unrest(facts) {
        // The sentence stays for some seconds, and has to be true for as long.
        Some(unrest) => (
            format!(
                "{everyone} knew everything at {}.",
                clock_label(at.max(began))
            ),
            unrest,
        ),
        None if at > began => {
            let time = elapsed(at.since(last_command_before(run, at)));
            (
                format!("{everyone} knows everything."),
                format!("It took {time}."),
            )
        }
        None => (format!("{everyone} still knows everything."), String::new()),
    };

    let (lead, result) = match facts.action() {
        Some(action) => (action, knows),
        None => (knows, remark),
    };
    let headline = Headline::new(&lead)
        .result(fitting_after(&lead, [result]))
        .progress(coverage_after(facts, &lead));
    let button = facts
        .page
        .task
        .clone()
        .or_else(|| buttons::new_favourite(facts, None));
    Some(headline.button(button).naming(down(run)))
}

/// Turns to the book that the fewest have heard, once the room has stopped learning.
pub(super) fn least_known(facts: &Facts<'_>) -> Option<Headline> {
    let run = facts.run;
    let is_still = is_quiet(run, run.coverage().progressed_at()) || missing(run).next().is_none();
    if !is_still || !run.tells_favourites() {
        return None;
    }

    let audience = rarest_book(run)?;
    let stop = facts.stop(&audience)?;
    let origin = audience.news.origin;

    let headline = if facts.is_about_everything() {
        let divide = Divide {
            origin,
            finding: stop.diagnosis.findings[0].clone(),
        };
        of_all_books(facts)
            .because(causes::of_other_book(facts, &divide))
            .naming([origin])
            .naming(left_out(&stop))
    } else {
        spread(facts, &audience)
    };
    Some(headline.button(after_stop(facts, &audience)))
}

/// Tells how much of all favourites the room knows, and what divides it.
pub(super) fn all_books(facts: &Facts<'_>) -> Option<Headline> {
    let headline = facts
        .run
        .tells_favourites()
        .then(|| of_all_books(facts).naming(down(facts.run)))?;
    let Some(Divide { origin, finding }) = facts.prospects.cut_off(facts.run) else {
        return Some(headline);
    };
    let remedy = buttons::for_finding(facts, &finding, &Awaited::BookOf(origin));
    let headline =
        headline.because(causes::of_finding(facts, Some(origin), &finding).button(remedy));
    Some(headline.naming([finding.nodes[0]]))
}

/// Returns the headline about all favourites at once: the last action or what the room is doing, and the share that is known.
fn of_all_books(facts: &Facts<'_>) -> Headline {
    let run = facts.run;
    let usual = if run.choice().about().floods && run.forwards_news() {
        "Everyone passes on what they hear."
    } else {
        "The people are telling their favourites."
    };
    let cuts = activity::scheduled_cuts(run).filter(|_| facts.action().is_none());
    let pace = if cuts.is_some() {
        Pace::Live
    } else {
        Pace::Steady
    };
    let lead = facts
        .action()
        .or(cuts)
        .or_else(|| activity::peculiarity(facts))
        .unwrap_or_else(|| usual.to_owned());
    Headline::new(&lead)
        .progress(coverage_after(facts, &lead))
        .pace(pace)
}

/// Returns the share of the favourites that is known, in a wording that fits after a lead.
fn coverage_after(facts: &Facts<'_>, lead: &str) -> String {
    fitting_after(
        lead,
        [
            coverage(facts),
            format!("{} is known.", percent(facts.snapshot.summary.coverage)),
        ],
    )
}

pub(super) fn coverage(facts: &Facts<'_>) -> String {
    format!(
        "The room knows {} of all favourites.",
        percent(facts.snapshot.summary.coverage)
    )
}

/// Returns the nodes that are frozen or dead.
fn down(run: &Simulation) -> Vec<NodeId> {
    run.ids_where(|member| member.status != Status::Up)
}

/// Returns one of the nodes that lack the book, for each cause.
fn left_out(stop: &Stop) -> impl Iterator<Item = NodeId> {
    stop.diagnosis
        .findings
        .iter()
        .map(|finding| finding.nodes[0])
}

/// Returns the audience of the favourite that the fewest have heard; if possible, that of a running node.
pub(super) fn rarest_book(run: &Simulation) -> Option<Audience> {
    let coverage = run.coverage();
    let unheard = run.members().iter().filter(|(id, member)| {
        member.status != Status::Dead && coverage.holders(*id) < coverage.up()
    });
    let (origin, _) =
        unheard.min_by_key(|(id, member)| (member.status != Status::Up, coverage.holders(*id)))?;
    Audience::of(run, News::newest(run, origin)?)
}

/// Returns the headline about one book: who has heard it so far, or how its spread has ended. The caller adds the button.
pub(super) fn spread(facts: &Facts<'_>, audience: &Audience) -> Headline {
    let news = audience.news;
    let clause = news_as_clause(facts, news);
    let action = facts.action().filter(|_| is_action_later(facts, audience));
    let lead = action.clone().unwrap_or_else(|| format!("{clause}."));
    // The book is named once: in the lead, or else after those who have heard.
    let have_heard = |who: &str| match action {
        Some(_) => fitting_after(
            &lead,
            [
                format!("{who} heard that {clause}."),
                format!("{who} heard of {}.", name_of(facts, audience)),
            ],
        ),
        None => fitting_after(&lead, [format!("{who} heard.")]),
    };

    let stop = facts.stop(audience);
    let headline = match &stop {
        Some(stop) if stop.has_reached_all_running() => {
            Headline::new(&lead).result(have_heard(&hearers(facts, audience)))
        }
        Some(_) => stopped(facts, audience, action.as_deref()),
        None if !audience.is_complete() => Headline::new(&lead),
        None if action.is_none() => {
            Headline::new(&lead).result(fitting_after(&lead, everyone_heard(facts.run, audience)))
        }
        None => Headline::new(&lead).result(
            match scenario_acted_at(facts).filter(|at| *at < audience.last_heard_at()) {
                Some(at) => have_heard(&format!(
                    "After {}, everyone had",
                    elapsed(audience.last_heard_at().since(at))
                )),
                None => have_heard("Everyone has"),
            },
        ),
    };

    let headline = headline
        .progress(have_heard(&count(audience, "has", "have")))
        .about(news)
        .naming([news.origin]);
    match stop {
        Some(stop) => headline
            .because(causes::of_stop(facts, &stop, news.origin))
            .naming(left_out(&stop)),
        None => headline,
    }
}

/// Returns those who have heard a book that only frozen and dead nodes lack, as the subject of "has" or "have".
fn hearers(facts: &Facts<'_>, audience: &Audience) -> String {
    let ids = facts.run.members().ids();
    let hearers = audience.hearers().map(|(index, _)| ids[index]);
    let hearers: Vec<NodeId> = hearers.filter(|id| *id != audience.news.origin).collect();
    match hearers.len() {
        0 => "Nobody else has".to_owned(),
        1..=3 => facts.names_with(&hearers, "has", "have"),
        _ => "Every running node has".to_owned(),
    }
}

/// Returns what to call a book: its title, or "Ada's news".
///
/// The second is for a deleted favourite, and for a first favourite in a small room, whose title would not tell whose it is.
fn name_of(facts: &Facts<'_>, audience: &Audience) -> String {
    let news = audience.news;
    if news.book == BookId::GONE || news.version == 1 && facts.run.members().len() <= UNFOLLOWED_MAX
    {
        format!("{}'s news", facts.name(news.origin))
    } else {
        audience.title.to_string()
    }
}

/// Returns the headline of a book that running nodes will not get. `action` is the sentence about a later action.
fn stopped(facts: &Facts<'_>, audience: &Audience, action: Option<&str>) -> Headline {
    let book = name_of(facts, audience);
    let share = format!(
        "{} of {}",
        grouped(audience.heard as u64),
        grouped(audience.alive as u64)
    );
    let stopped = format!("{book} has stopped at {share}.");

    // A scenario's text tells what the scenario and its task do.
    let is_free_play = scenario_acted_at(facts).is_none()
        && facts.showcase_progress.and_then(Progress::tried).is_none();
    let lead = match action.filter(|_| is_free_play) {
        Some(action) => format!(
            "{action} {}",
            fitting_after(action, [stopped, format!("{book} has stopped.")])
        ),
        None => stopped,
    };
    Headline::new(lead.trim_end())
        .result("")
        .pace(Pace::UntilCountChanges)
}

/// Returns the button for a stop without a remedy: the scenario's task if the scenario has acted last, or else a new favourite.
fn after_stop(facts: &Facts<'_>, audience: &Audience) -> Option<Button> {
    let has_scenario_acted_last = scenario_acted_at(facts).is_some();
    let task = facts.page.task.clone().filter(|_| has_scenario_acted_last);
    task.or_else(|| buttons::new_favourite(facts, Some(audience.news.origin)))
}

/// Returns the button after everyone has heard a book: the scenario's task after a first favourite, or else a dare or a new favourite.
fn after_success(facts: &Facts<'_>, audience: &Audience) -> Option<Button> {
    let task = facts
        .page
        .task
        .clone()
        .filter(|_| audience.news.version == 1);
    task.or_else(|| buttons::dare(facts, audience))
        .or_else(|| buttons::new_favourite(facts, Some(audience.news.origin)))
}

/// Returns the time of the last command, unless that is the visitor's.
fn scenario_acted_at(facts: &Facts<'_>) -> Option<SimTime> {
    let last = facts
        .actions
        .last()
        .filter(|_| facts.actions.last_of_visitor().is_none())?;
    Some(last.moment.at)
}

/// Returns the most hops that a book has taken to a node.
pub(super) fn longest_way(audience: &Audience) -> u32 {
    audience
        .hearers()
        .map(|(_, hearing)| hearing.hops)
        .max()
        .unwrap_or(0)
}

/// Returns news as a clause: "Ada now likes Solaris".
fn news_as_clause(facts: &Facts<'_>, news: News) -> String {
    let name = facts.name(news.origin);
    let title = facts.run.directory().title(news.book);
    // A node may hold this title with a forged higher version. The title alone would then not say which of the two is meant.
    let mut rows = facts
        .run
        .members()
        .values()
        .filter_map(|member| member.node.books().get(news.origin));
    let is_outranked = facts.run.may_renew_news()
        && rows.any(|row| row.book == news.book && row.version > news.version);
    match news.version {
        _ if news.book == BookId::GONE => format!("{name} has no favourite any more"),
        version if is_outranked => format!("{name}'s {title} has version {version}"),
        1 => format!("{name} likes {title}"),
        _ => format!("{name} now likes {title}"),
    }
}

/// Returns whether the last command came after the book was picked. The command that has picked it does not count.
pub(super) fn is_action_later(facts: &Facts<'_>, audience: &Audience) -> bool {
    let born = audience.hearings[audience.origin].map(|hearing| hearing.at);
    facts.actions.last().is_some_and(|given| {
        News::changed_by(facts.run, &given.command) != Some(audience.news)
            && Some(given.moment.at) >= born
    })
}

/// Returns the size of an audience as the subject of a verb: "41 of 60 have".
pub(super) fn count(audience: &Audience, one: &str, many: &str) -> String {
    let verb = if audience.heard == 1 { one } else { many };
    format!(
        "{} of {} {verb}",
        grouped(audience.heard as u64),
        grouped(audience.alive as u64)
    )
}

/// Returns the time of the last command before an instant, or zero. It looks at all commands of the run.
fn last_command_before(run: &Simulation, at: SimTime) -> SimTime {
    let mut times = run.commands().iter().map(|given| given.moment.at);
    times
        .rfind(|given_at| *given_at < at)
        .unwrap_or(SimTime::ZERO)
}

/// Returns two wordings of "Everyone has heard": one with the hops and the time since the pick, and a short one.
fn everyone_heard(run: &Simulation, audience: &Audience) -> [String; 2] {
    const PLAIN: &str = "Everyone has heard.";

    let born = audience.hearings[audience.origin].map_or(SimTime::ZERO, |hearing| hearing.at);
    let time = elapsed(audience.last_heard_at().since(born));
    let hops = counted(longest_way(audience).into(), "hop");
    // After amnesia an origin can tell the same news again, which the others heard in its earlier life.
    let is_known_from_before = audience.hearers().any(|(_, hearing)| hearing.at < born);
    // In a script's own format, the simulation does not see how far the news has come.
    let is_in_own_format = run.choice().about().is_custom && audience.news.messages(run).is_none();

    let with_time = if is_known_from_before {
        PLAIN.to_owned()
    } else if is_in_own_format {
        format!("{PLAIN} It took {time}.")
    } else {
        format!("{PLAIN} It took {time} and {hops}.")
    };
    [with_time, PLAIN.to_owned()]
}
