//! Rules about flooding's rules: what a switch changes, how its staged case goes, and a storm.

use super::facts::Facts;
use super::parts::{Button, Headline, Kind, Line, Look};
use super::trouble;
use crate::analysis::diagnosis::missing;
use crate::base::english::{counted, grouped, listed};
use crate::base::text::isolated;
use crate::command::{Command, Setting};
use crate::display::news::News;
use crate::message::NodeId;
use crate::page::action::{Action, PageAction, TimeAction};
use crate::page::room::switches::Rule;
use crate::page::subject::case::{Case, Harm};
use crate::page::subject::preparations;
use crate::page::subject::showcase::Progress;
use crate::settings::{DEDUP, GOSSIP};
use crate::simulation::switches::StormCause;
use crate::simulation::{Simulation, Status};

pub(super) fn storm(facts: &Facts<'_>) -> Option<Headline> {
    let run = facts.run;
    let lack = match run.storm_cause()? {
        StormCause::Unchecked => "Without the UUID,",
        StormCause::Forgotten => "Nodes forget UUIDs, so",
    };
    let cause = if Rule::Ttl.is_on(run) {
        format!(
            "{lack} copies multiply in the loops, until the TTL ends them after {}.",
            hops(run)
        )
    } else {
        format!("{lack} copies multiply in the loops. Without the TTL, they never end.")
    };
    let undo = facts
        .actions
        .has_visitor_acted()
        .then(|| Button::new("Undo", Action::Time(TimeAction::Undo)));

    let headline = Headline::new("A storm:")
        .progress(format!(
            "{} messages are in flight.",
            grouped(run.network().in_flight() as u64)
        ))
        .because(cause)
        .line("Time stops whenever the storm has doubled. Press Play to go on.")
        .button(trouble::remembering(run).or_else(|| repair(facts, &[Rule::Uuid, Rule::Ttl])))
        .other_button(undo);
    Some(attempt(facts, headline))
}

/// Tells that the storm's case waits for earlier messages before it sends its book.
pub(super) fn case_waiting(facts: &Facts<'_>) -> Option<Headline> {
    let case = facts.case.filter(|case| case.harm == Harm::Storm)?;
    let is_sent = News::newest(facts.run, case.news.origin)
        .is_some_and(|news| news.version >= case.news.version);
    (!is_sent).then(|| attempt(facts, Headline::plain("First the earlier messages arrive.")))
}

pub(super) fn case_under_way(facts: &Facts<'_>) -> Option<Headline> {
    let run = facts.run;
    let is_endless = |case: &Case| case.harm == Harm::Storm && !case.rule.is_on(run);
    let case = facts
        .case
        .filter(|case| run.now() < case.result_at || is_endless(case))?;
    let (lead, progress) = beginning(facts, case);
    Some(of_case(facts, case, Headline::new(lead).progress(progress)))
}

pub(super) fn case_result(facts: &Facts<'_>) -> Option<Headline> {
    let run = facts.run;
    let case = facts.case?;
    let (lead, outcome) = result(facts, case);
    let mut headline = of_case(facts, case, Headline::new(lead).result(outcome));
    let unreached = lacking(run, case);
    if matches!(case.harm, Harm::Copies { .. } | Harm::Storm) && !unreached.is_empty() {
        headline = headline.because(format!("It has not reached {}.", facts.names(&unreached)));
    }

    let repair = repair(facts, &[case.rule]);
    if facts.subject.cases.pause_at(run) != Some(run.now()) {
        return Some(headline.button(repair));
    }
    let headline = headline
        .line("Each telling has a new UUID, so this was no duplicate. Time has stopped, so that you can read the cards.")
        .button(Button::new("Go on", Action::Time(TimeAction::Play)));
    Some(headline.other_button(repair))
}

/// Tells what the switch that the visitor has just flipped changes, and offers the case that shows it.
pub(super) fn switch(facts: &Facts<'_>) -> Option<Headline> {
    let run = facts.run;
    let rule = flipped_rule(facts)?;
    let (effect, mut line) = if rule.is_on(run) {
        let is_stuck = !Rule::Rounds.is_on(run) && missing(run).next().is_some();
        let line = if is_stuck {
            "Only a round would repair the cards that are behind."
        } else {
            ""
        };
        (use_of(run, rule)?, line.to_owned())
    } else {
        effect_of_lack(run, rule)
    };

    let stageable = facts.subject.cases.stageable(run, facts.snapshot);
    // Without the UUID, a busy room needs no help to show the harm.
    if stageable.is_none()
        && !rule.is_on(run)
        && Rule::NUMBERED.contains(&rule)
        && Rule::Uuid.is_on(run)
    {
        line += " With this room's size, faults and switches, the page has found no case to show.";
    }
    let button = stageable.map(|rule| Button::new(case_label(run, rule), PageAction::StageCase));
    Some(attempt(
        facts,
        Headline::new(facts.action()?)
            .result(effect)
            .line(line)
            .button(button),
    ))
}

/// Returns the rule that the visitor has just switched in free play.
fn flipped_rule(facts: &Facts<'_>) -> Option<Rule> {
    facts.actions.last_of_visitor()?;
    let is_free_play =
        facts.progress.and_then(Progress::tried).is_none() && !facts.page.is_beside_editor;
    Rule::last_switched(facts.run).filter(|_| is_free_play && facts.snapshot.summary.up > 1)
}

/// Tells what earlier cases have left in the room, and offers the way back.
pub(super) fn leftovers(facts: &Facts<'_>, headline: &Headline) -> Option<Line> {
    let is_after_case = facts.case.is_none() && !facts.run.has_storm();
    let is_free = headline.kind != Kind::Attempt || flipped_rule(facts).is_some();
    let changes = changes_in_words(facts)
        .filter(|_| is_after_case && is_free && facts.page.work.is_none())?;
    Some(Line::new(format!("The room still has {changes}.")).other_button(repair(facts, &[])))
}

fn attempt(facts: &Facts<'_>, headline: Headline) -> Headline {
    headline
        .about(facts.followed.map(|audience| audience.news))
        .kind(Kind::Attempt)
        .look(Look::Strong)
        .live()
}

/// Marks a headline as a case's, and says what that has changed in the room.
fn of_case(facts: &Facts<'_>, case: &Case, headline: Headline) -> Headline {
    let changes = changes_in_words(facts)
        .map(|changes| format!("For the experiment, the room has {changes}."));
    attempt(
        facts,
        headline
            .line(changes.unwrap_or_default())
            .naming([case.news.origin]),
    )
}

pub(crate) fn case_label(run: &Simulation, rule: Rule) -> &'static str {
    match rule {
        Rule::Rounds => "Let someone miss a book",
        Rule::Uuid => "Count the copies of one book",
        Rule::Ttl if Rule::Uuid.is_on(run) => "Try it without the UUID",
        Rule::Ttl => "Send a book round some loops",
        Rule::Version => "Let an old message arrive late",
        _ => "Send a new book",
    }
}

/// Returns what a rule that is on does with its field. For the others, the room's own story shows who catches up.
fn use_of(run: &Simulation, rule: Rule) -> Option<String> {
    Some(match rule {
        Rule::Uuid => {
            "All copies of a message have one UUID, so no node passes it on twice.".to_owned()
        }
        Rule::Ttl => format!("A message ends after at most {}.", hops(run)),
        Rule::Version => {
            "Each new book has a higher version, so an old one cannot replace it.".to_owned()
        }
        Rule::Peers => format!(
            "A node with fewer than {} adds the owner of a book that reaches it.",
            counted(run.settings().peers() as u64, "peer")
        ),
        _ => return None,
    })
}

/// Returns what changes without a rule, and the caption's second line.
fn effect_of_lack(run: &Simulation, rule: Rule) -> (String, String) {
    let has_brake = Rule::Uuid.is_on(run) || Rule::Ttl.is_on(run);
    let effect = match rule {
        Rule::Rounds => "A book leaves only when you press Gossip, and nobody repeats it.",
        Rule::Forward => "A book gets only as far as its owner's peers.",
        Rule::Uuid => "Without that unique ID, a copy looks like a new message.",
        Rule::Ttl => "Without that time to live, a message may take any number of hops.",
        Rule::Version => "They believe whatever arrives last.",
        Rule::Refute => "A node that hears a forged version of its own book does nothing.",
        Rule::Peers => "The links that they have stay.",
        Rule::RetryJoin => "One lost message can keep it out.",
    };
    let membership = run.choice().about_membership();
    let aside = match rule {
        Rule::Rounds if membership.keeps_watch => &format!(
            "The rounds of {} stop too, so nobody looks for dead nodes.",
            membership.display_name()
        ),
        Rule::Rounds if membership.has_partial_views() => {
            &format!("The rounds of {} stop too.", membership.display_name())
        }
        Rule::Rounds => "Telling a book once is enough, as long as nobody misses it.",
        Rule::Uuid | Rule::Ttl if !Rule::Forward.is_on(run) => {
            "That changes nothing while nodes pass nothing on."
        }
        Rule::Uuid | Rule::Ttl if !has_brake => {
            "Without the UUID and the TTL, a copy goes on until it meets its owner or a dead end."
        }
        Rule::Uuid => "So they pass every copy on, until its TTL runs out.",
        Rule::Ttl => {
            "That does no harm while nodes remember UUIDs. The TTL is the second brake, for when they do not."
        }
        Rule::Forward => {
            "With the rule, a node tells all its peers but the sender, who has it already."
        }
        Rule::Version => "That does no harm as long as messages arrive in order.",
        Rule::Refute if Rule::Version.is_on(run) => {
            "So a forged high version stays. To forge one, choose Send a message in a node's menu."
        }
        _ => "",
    };
    (effect.to_owned(), aside.to_owned())
}

fn hops(run: &Simulation) -> String {
    counted(run.settings().ttl().into(), "hop")
}

/// Returns the running nodes that do not have the book of a case.
fn lacking(run: &Simulation, case: &Case) -> Vec<NodeId> {
    run.ids_where(|member| {
        member.status == Status::Up && !run.holds_newest(member.node.id(), case.news.origin)
    })
}

fn title(run: &Simulation, news: News) -> String {
    isolated(run.directory().title(news.book)).to_string()
}

/// Returns the two parts of the caption while a case is under way.
fn beginning(facts: &Facts<'_>, case: &Case) -> (String, String) {
    let run = facts.run;
    let owner = facts.name(case.news.origin);
    let book = isolated(&case.title);
    let so_far = counted(case.news.messages(run).unwrap_or(0), "message");
    match case.harm {
        Harm::Missed(outsider) => (
            format!("{owner} tells {book} once."),
            format!("Just then, {} is cut off.", facts.name(outsider)),
        ),
        Harm::OnlyPeersHear => (
            format!("{owner} tells {book}."),
            "Watch how far it gets.".to_owned(),
        ),
        Harm::Copies { .. } | Harm::Storm => (
            format!("{owner} tells {book} once."),
            format!("So far that has taken {so_far}."),
        ),
        Harm::OldBook(old, _) => (
            format!(
                "{owner} tells {} (v{}), and then {book} (v{}).",
                title(run, old),
                old.version,
                case.news.version
            ),
            "The first message is slow, so it arrives last.".to_owned(),
        ),
    }
}

/// Returns the two parts of the caption once a case has its result.
fn result(facts: &Facts<'_>, case: &Case) -> (String, String) {
    let run = facts.run;
    let origin = case.news.origin;
    let owner = facts.name(origin);
    let book = isolated(&case.title);
    let is_on = case.rule.is_on(run);
    let lacking = lacking(run, case);

    match case.harm {
        Harm::Missed(outsider) => (
            format!("{} has missed {book} for good.", facts.name(outsider)),
            "The links work again, but without rounds nobody repeats it.".to_owned(),
        ),
        Harm::OnlyPeersHear if lacking.is_empty() => (
            format!("Everyone has heard of {book}."),
            format!("All are {owner}'s peers by now."),
        ),
        Harm::OnlyPeersHear => (
            format!("Only {owner}'s peers have heard of {book}."),
            format!("Nobody passes it on to {}.", facts.names(&lacking)),
        ),
        Harm::Copies { with, without } if is_on => (
            format!(
                "{book} took {}, against {} without the UUID.",
                counted(with, "message"),
                grouped(without)
            ),
            "Each node passed on only its first copy.".to_owned(),
        ),
        Harm::Copies { with, without } => (
            format!(
                "{book} took {}, against {} with the UUID.",
                counted(without, "message"),
                grouped(with)
            ),
            "Nodes passed on copies that they had seen before.".to_owned(),
        ),
        Harm::Storm => (
            format!(
                "No storm: {book} ended after {}.",
                counted(case.news.messages(run).unwrap_or(0), "message")
            ),
            format!(
                "Even without the UUID, the TTL stops every copy after {}.",
                hops(run)
            ),
        ),
        Harm::OldBook(old, _) if is_on => (
            format!("{} came late, and nobody believed it.", title(run, old)),
            format!(
                "Its version {} is lower than the {} of {book}.",
                old.version, case.news.version
            ),
        ),
        Harm::OldBook(old, count) if lacking.is_empty() => (
            format!("A later round has brought {book} back."),
            format!(
                "Until then, {} believed the old book, {}.",
                counted(count as u64, "node"),
                title(run, old)
            ),
        ),
        Harm::OldBook(old, _) => (
            format!(
                "The old book, {}, is back on {}.",
                title(run, old),
                counted(lacking.len() as u64, "card")
            ),
            format!("It came last, and replaced {book}. Only its version says that it is older."),
        ),
    }
}

/// Offers to take back all that cases have changed, and to switch some rules on; `None` if there is nothing to do.
fn repair(facts: &Facts<'_>, rules: &[Rule]) -> Option<Button> {
    let run = facts.run;
    let mut commands = preparations::opposites(run);
    commands.reverse();
    let mut off = Vec::from_iter(rules.iter().copied().filter(|rule| !rule.is_on(run)));
    let label = match (&commands[..], &off[..]) {
        ([], []) => return None,
        ([], [_]) => "Switch the rule on again",
        _ => {
            // These labels promise all rules. The given ones come last, because the caption goes on with the last switch.
            off.splice(0..0, switched_off(facts));
            if commands.iter().all(|it| matches!(it, Command::Set(_))) {
                "Put the rules back"
            } else {
                "Put rules and links back"
            }
        }
    };
    for command in off.into_iter().map(|rule| rule.command(run, true)) {
        commands.retain(|it| *it != command);
        commands.push(command);
    }

    let line = Vec::from_iter(commands.iter().map(Command::to_string)).join("; ");
    Some(Button::giving(label, line))
}

/// Returns the numbered rules that the visitor has switched off. A room that was set up without rounds stays so.
fn switched_off(facts: &Facts<'_>) -> impl Iterator<Item = Rule> {
    let run = facts.run;
    let mut commands = run.commands().iter();
    let last_set = commands
        .rposition(|given| matches!(given.command, Command::Set(Setting::Number(GOSSIP, _))));
    let has_stopped_rounds = last_set.is_some_and(|index| index >= facts.actions.set_up);
    let rules = Rule::NUMBERED.into_iter().filter(|rule| !rule.is_on(run));
    rules.filter(move |rule| *rule != Rule::Rounds || has_stopped_rounds)
}

/// Returns what cases have changed as a list, such as "no rounds and 2 more links"; `None` if there are none.
fn changes_in_words(facts: &Facts<'_>) -> Option<String> {
    let run = facts.run;
    let mut parts = Vec::new();
    let mut link_count = 0;
    for opposite in preparations::opposites(run) {
        match opposite {
            Command::Unlink(..) => link_count += 1,
            Command::Link(a, b) => parts.push(format!(
                "no link between {}",
                facts.names(&[run.meant(&a)?, run.meant(&b)?])
            )),
            Command::Set(Setting::Number(GOSSIP, _)) => parts.push("no rounds".to_owned()),
            Command::Set(Setting::Number(DEDUP, _)) => parts.push("no check of UUIDs".to_owned()),
            _ => parts.extend(
                Rule::Ttl
                    .is_on(run)
                    .then(|| format!("a TTL of {}", run.settings().ttl())),
            ),
        }
    }
    parts.extend((link_count > 0).then(|| counted(link_count, "more link")));
    (!parts.is_empty()).then(|| listed(&parts))
}
