//! The story of a room that spreads favourite books: of one piece of news, or of everyone's.

use super::offers::{dare, new_favourite};

use super::{Figures, Offer, Situation, Story, activity, consequence, left_out, rounds};
use crate::analysis::diagnosis::{Remedy, is_quiet, missing};
use crate::base::english::{counted, grouped, percent};
use crate::base::time::{SimTime, Span, clock_label, elapsed};
use crate::command::Command;
use crate::display::caption::YOU;
use crate::display::news::{Audience, News};
use crate::message::{BookId, NodeId};
use crate::page::action::{Action, RoomAction};
use crate::page::room::following::UNFOLLOWED_MAX;
use crate::page::room::prospect::{Divide, Stop};
use crate::simulation::{Simulation, Status};

/// The shortest wait for a node's round that is worth skipping.
const LONG_WAIT: Span = Span::from_secs(6);

/// Tells of the followed news, or else of the latest change while that matters, or else of all favourites.
pub(super) fn story(situation: Situation<'_>, followed: Option<&Audience>) -> Story {
    let summary = &situation.snapshot.summary;
    if summary.frozen > 0 && summary.frozen == summary.up as usize {
        return Story {
            lead: situation
                .deed()
                .unwrap_or_else(|| "Everyone is frozen.".to_owned()),
            outcome: Some("Time passes, but nobody talks.".to_owned()),
            offer: Some(left_out::offer(situation, Remedy::Thaw(None))),
            ..Story::default()
        };
    }
    if let Some(story) =
        of_other_book(situation, followed).or_else(|| consequence::story(situation, followed))
    {
        return story;
    }
    match followed {
        // "Everyone has heard" would be said of one person.
        Some(audience) if audience.alive < 2 && situation.stop(audience).is_none() => Story {
            topic: Some(audience.news),
            ..of_everything(situation)
        },
        Some(audience) if !audience.news.is_newest(situation.run) => {
            of_old_news(situation, audience)
        }
        Some(audience) => {
            let mut story = of_news(situation, audience);
            consequence::add_result(situation, audience, &mut story);
            story
        }
        None if situation.is_about_everything => of_everything(situation),
        None => match latest_change(situation) {
            Some(audience) => of_news(situation, &audience),
            None => of_everything(situation),
        },
    }
}

/// Tells that another book is stuck, if the followed one has reached everyone and the visitor has ended every fault. Otherwise the room
/// would seem to agree.
fn of_other_book(situation: Situation<'_>, followed: Option<&Audience>) -> Option<Story> {
    let audience = followed.filter(|audience| audience.is_complete())?;
    let (sentence, remedy) = left_out::stuck_book(situation)?;

    let mut story = of_news(situation, audience);
    story.left_out = format!("But {sentence}");
    story.offer = remedy.or(story.offer);
    Some(story)
}

/// Returns the audience of the latest changed favourite, unless everyone had heard before the last command.
fn latest_change(situation: Situation<'_>) -> Option<Audience> {
    let run = situation.run;
    let first = if situation.tells_opening_news {
        0
    } else {
        situation.opening
    };
    let mut told = run.commands().get(first..)?.iter().rev();
    let news = told.find_map(|given| News::changed_by(run, &given.command))?;
    let audience = Audience::of(run, news)?;
    let last = run.commands().last()?;
    let is_recent = audience.last_heard_at() >= last.moment.at;
    // A newcomer lacks more than this one favourite.
    let has_grown = matches!(last.command, Command::New { .. } | Command::NewMany { .. });
    (!has_grown && (is_recent || !audience.is_complete())).then_some(audience)
}

/// Tells how the favourites of all nodes spread.
fn of_everything(situation: Situation<'_>) -> Story {
    let run = situation.run;
    let summary = &situation.snapshot.summary;
    let deed = situation.deed();
    let cuts = activity::scheduled_cuts(run).filter(|_| deed.is_none());
    let is_fleeting = cuts.is_some() && run.coverage().converged_at().is_none();
    let lead = deed
        .clone()
        .or(cuts)
        .or_else(|| activity::peculiarity(situation));
    let plain = if run.choice().about().floods && run.forwards_news() {
        "Everyone passes on what they hear."
    } else {
        "The people are telling their favourites."
    };
    let mut story = Story {
        lead: lead.unwrap_or_else(|| plain.to_owned()),
        progress: format!(
            "The room knows {} of all favourites.",
            percent(summary.coverage)
        ),
        named: run.ids_where(|member| member.status != Status::Up),
        figures: if is_fleeting {
            Figures::Everywhere
        } else {
            Figures::InProgress
        },
        ..Story::default()
    };
    if summary.up < 2 {
        story.outcome = Some("Gossip needs at least two running nodes.".to_owned());
        story.lead = deed.unwrap_or_default();
        story.offer =
            (summary.nodes > 1).then(|| left_out::offer(situation, Remedy::Restart(None)));
    } else if let Some(at) = run.coverage().converged_at() {
        let everyone = if summary.up as usize == summary.nodes {
            "Everyone"
        } else {
            "Everyone else"
        };
        let began = situation
            .last_command()
            .map_or(SimTime::ZERO, |given| given.moment.at);
        let (knows, remark) = match activity::unrest(situation) {
            // The sentence stays for some seconds, and has to be true for as long.
            Some(unrest) => (
                format!(
                    "{everyone} knew everything at {}.",
                    clock_label(at.max(began))
                ),
                unrest,
            ),
            None if at > began => (
                format!("{everyone} knows everything."),
                format!(
                    "It took {}.",
                    elapsed(at.since(last_command_before(run, at)))
                ),
            ),
            None => (format!("{everyone} still knows everything."), String::new()),
        };
        (story.lead, story.outcome) = match deed {
            Some(deed) => (deed, Some(knows)),
            None => (knows, Some(remark)),
        };
        story.offer = situation
            .task
            .cloned()
            .or_else(|| new_favourite(situation, None));
    } else if (is_quiet(run, run.coverage().progressed_at()) || missing(run).next().is_none())
        && let Some(audience) = least_known(situation)
        && let Some(stop) = situation.stop(&audience)
    {
        let of_book = of_news(situation, &audience);
        if !situation.is_about_everything {
            return of_book;
        }
        story.left_out = format!(
            "Only {} heard {}'s news. {}",
            count(&audience, "has", "have"),
            situation.name(audience.news.origin),
            left_out::told(situation, &stop, audience.news.origin)
        );
        story.offer = of_book.offer;
        story.named = of_book.named;
    } else if let Some(Divide { origin, finding }) =
        situation.prospects.and_then(|it| it.cut_off(run))
    {
        story.left_out = left_out::stuck(situation, Some(origin), &finding);
        story.offer = finding
            .remedy(run)
            .map(|remedy| left_out::offer(situation, remedy));
        story.named.push(finding.nodes[0]);
    }
    story
}

/// Returns the audience of the favourite that the fewest have heard; if possible, that of a running node.
fn least_known(situation: Situation<'_>) -> Option<Audience> {
    let run = situation.run;
    let coverage = situation.run.coverage();
    let unheard = run.members().iter().filter(|(id, member)| {
        member.status != Status::Dead && coverage.holders(*id) < coverage.up()
    });
    let (origin, _) =
        unheard.min_by_key(|(id, member)| (member.status != Status::Up, coverage.holders(*id)))?;
    Audience::of(run, News::newest(run, origin)?)
}

/// Tells how a node's current favourite spreads.
pub(super) fn of_news(situation: Situation<'_>, audience: &Audience) -> Story {
    let run = situation.run;
    let news = audience.news;
    let fact = fact(situation, news);
    let deed = situation
        .deed()
        .filter(|_| is_deed_later(situation, audience));
    let that = if deed.is_some() {
        format!(" that {fact}")
    } else {
        String::new()
    };
    let mut story = Story {
        topic: Some(news),
        lead: deed.unwrap_or_else(|| format!("{fact}.")),
        progress: format!("{} heard{that}.", count(audience, "has", "have")),
        named: vec![news.origin],
        ..Story::default()
    };
    if let Some(stop) = situation.stop(audience) {
        tell_stop(&mut story, situation, audience, &stop, &that);
    } else if audience.is_complete() {
        story.outcome = Some(if that.is_empty() {
            everyone_heard(run, audience)
        } else if let Some(at) =
            scenario_acted_at(situation).filter(|at| *at < audience.last_heard_at())
        {
            format!(
                "After {}, everyone had heard{that}.",
                elapsed(audience.last_heard_at().since(at))
            )
        } else {
            format!("Everyone has heard{that}.")
        });
        let is_untouched = situation.task.filter(|_| news.version == 1);
        story.offer = is_untouched
            .cloned()
            .or_else(|| dare(situation, audience))
            .or_else(|| new_favourite(situation, Some(news.origin)));
    } else if audience.heard == 1 && news.wait(run).is_some_and(|wait| wait >= LONG_WAIT) {
        story.offer = Some(Offer {
            label: format!("Skip to {}'s turn to talk", situation.name(news.origin)),
            action: Action::Room(RoomAction::Hurry(news.origin)).into(),
        });
    }
    story
}

/// Returns the time of the last command, unless that is the user's.
fn scenario_acted_at(situation: Situation<'_>) -> Option<SimTime> {
    let at = situation.last_command()?.moment.at;
    ((situation.giver)(situation.run.commands().len() - 1) != YOU).then_some(at)
}

/// Ends the story of news that has not reached everyone. `that` names the news, unless the lead does.
fn tell_stop(
    story: &mut Story,
    situation: Situation<'_>,
    audience: &Audience,
    stop: &Stop,
    that: &str,
) {
    let news = audience.news;
    let ids = situation.run.members().ids();
    story.left_out = left_out::told(situation, stop, news.origin);
    story.named.extend(
        stop.diagnosis
            .findings
            .iter()
            .map(|finding| finding.nodes[0]),
    );
    let remedy = stop.remedy.map(|remedy| left_out::offer(situation, remedy));
    let task = scenario_acted_at(situation).and(situation.task).cloned();
    story.offer = remedy
        .or(task)
        .or_else(|| new_favourite(situation, Some(news.origin)));
    if stop.has_reached_all_running() {
        let hearers = audience.hearers().map(|(at, _)| ids[at]);
        let hearers: Vec<NodeId> = hearers.filter(|id| *id != news.origin).collect();
        story.outcome = Some(match hearers.len() {
            0 => format!("Nobody else has heard{that}."),
            1..=3 => format!(
                "{} heard{that}.",
                situation.subject(&hearers, "has", "have")
            ),
            _ => format!("Every running node has heard{that}."),
        });
        return;
    }
    // In a small room nothing else says whose first favourite it is.
    let what = if news.book == BookId::GONE || news.version == 1 && ids.len() <= UNFOLLOWED_MAX {
        format!("{}'s news", situation.name(news.origin))
    } else {
        audience.title.to_string()
    };
    let heard = grouped(audience.heard as u64);
    let alive = grouped(audience.alive as u64);
    let stopped = format!("{what} has stopped at {heard} of {alive}.");
    // Without it, an action that does not help would seem not to have happened.
    let tells_deed = !that.is_empty()
        && scenario_acted_at(situation).is_none()
        && situation.newcomer_count().is_none()
        && situation.tried.is_none();
    story.lead = if tells_deed {
        format!("{} {stopped}", story.lead)
    } else {
        stopped
    };
    story.outcome = Some(String::new());
    story.figures = Figures::InLead;
}

/// Tells who still has a favourite that its origin does not have.
fn of_old_news(situation: Situation<'_>, audience: &Audience) -> Story {
    let News {
        origin, version, ..
    } = audience.news;
    let name = situation.name(origin);
    let action = Action::Room(RoomAction::Follow {
        holder: origin,
        origin,
    });
    Story {
        topic: Some(audience.news),
        lead: format!(
            "{}, version {version}, is not what {name} says now.",
            audience.title
        ),
        progress: format!("{} it.", count(audience, "still believes", "still believe")),
        outcome: (audience.heard == 0).then(|| "Nobody believes it any more.".to_owned()),
        offer: Some(Offer {
            label: format!("Follow {name}'s current favourite"),
            action: action.into(),
        }),
        named: vec![origin],
        ..Story::default()
    }
}

/// Returns news as a clause: "Ada now likes Solaris".
fn fact(situation: Situation<'_>, news: News) -> String {
    let name = situation.name(news.origin);
    let title = situation.run.directory().title(news.book);
    // Such a row has the right title, and yet does not count.
    let mut rows = situation
        .run
        .members()
        .values()
        .filter_map(|member| member.node.books().get(news.origin));
    let is_outranked = situation.run.may_renew_news()
        && rows.any(|row| row.book == news.book && row.version > news.version);
    match news.version {
        _ if news.book == BookId::GONE => format!("{name} has no favourite any more"),
        version if is_outranked => format!("{name}'s {title} has version {version}"),
        1 => format!("{name} likes {title}"),
        _ => format!("{name} now likes {title}"),
    }
}

/// Returns whether the last command is something else than the news, and not older.
fn is_deed_later(situation: Situation<'_>, audience: &Audience) -> bool {
    let born = audience.hearings[audience.origin].map(|hearing| hearing.at);
    situation.last_command().is_some_and(|given| {
        News::changed_by(situation.run, &given.command) != Some(audience.news)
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

/// Returns the time of the last command before an instant, also if the caption no longer tells of that command.
fn last_command_before(run: &Simulation, at: SimTime) -> SimTime {
    let mut times = run.commands().iter().map(|given| given.moment.at);
    times
        .rfind(|given_at| *given_at < at)
        .unwrap_or(SimTime::ZERO)
}

fn everyone_heard(run: &Simulation, audience: &Audience) -> String {
    let born = audience.hearings[audience.origin].map_or(SimTime::ZERO, |hearing| hearing.at);
    // After amnesia an origin can tell the same news again, which the others heard in its earlier life.
    if audience.hearers().any(|(_, hearing)| hearing.at < born) {
        return "Everyone has heard.".to_owned();
    }

    // In a script's own format, the simulation sees neither when the news left nor how far it has come.
    if run.choice().about().is_custom && audience.news.messages(run).is_none() {
        let time = elapsed(audience.last_heard_at().since(born));
        return format!("Everyone has heard. It took {time}.");
    }

    let hops = audience
        .hearers()
        .map(|(_, hearing)| hearing.hops)
        .max()
        .unwrap_or(0);
    let hops = counted(hops.into(), "hop");
    match rounds::wait(run, audience) {
        Some(wait) => format!(
            "Everyone has heard. It waited {} for a round, and then took {} and {hops}.",
            elapsed(wait),
            elapsed(audience.last_heard_at().since(born + wait))
        ),
        None => format!(
            "Everyone has heard. It took {} and {hops}.",
            elapsed(audience.last_heard_at().since(born))
        ),
    }
}
