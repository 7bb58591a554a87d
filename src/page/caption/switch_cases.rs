//! Captions for the five switches of flooding: what a switch changes, how its case goes, and a storm of messages.

use super::facts::Facts;
use super::parts::{Button, Headline, Kind, Line, Look, fitting_after};
use super::trouble;
use crate::analysis::diagnosis::missing;
use crate::analysis::news::News;
use crate::base::english::{counted, grouped, listed};
use crate::base::text::isolated;
use crate::command::{Command, Setting};
use crate::message::NodeId;
use crate::page::action::Action;
use crate::page::rules::action::RulesAction;
use crate::page::rules::switches::Rule;
use crate::page::subject::case::{Case, Harm};
use crate::page::subject::cases::Staging;
use crate::page::subject::showcase::Progress;
use crate::page::time::action::TimeAction;
use crate::protocol::settings::{DEDUP, GOSSIP};
use crate::simulation::switches::StormCause;
use crate::simulation::{Simulation, Status};

/// Tells that copies of a message multiply, and why.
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
        .remark("Time stops whenever that has doubled.")
        .line(Line::new(cause).also(["Press Play to go on."]).announced())
        .button(trouble::remembering(run).or_else(|| repair(facts, &[Rule::Uuid, Rule::Ttl])))
        .other_button(undo);
    Some(as_attempt(facts, headline))
}

/// Tells that the case for a storm has not sent its book yet, because it lets the messages in flight arrive first.
pub(super) fn case_waiting(facts: &Facts<'_>) -> Option<Headline> {
    let case = facts.case.filter(|case| case.harm == Harm::Storm)?;
    let is_sent = News::newest(facts.run, case.news.origin)
        .is_some_and(|news| news.version >= case.news.version);
    (!is_sent).then(|| as_attempt(facts, Headline::plain("First the earlier messages arrive.")))
}

/// Tells what happens in a staged case before its result. A storm has no result, and stays under way.
pub(super) fn case_under_way(facts: &Facts<'_>) -> Option<Headline> {
    let run = facts.run;
    let is_endless = |case: &Case| case.harm == Harm::Storm && !case.rule.is_on(run);
    let case = facts
        .case
        .filter(|case| run.now() < case.result_at || is_endless(case))?;
    let (lead, progress) = words_before_result(facts, case);
    let progress = fitting_after(&lead, [progress]);
    let headline = Headline::new(lead)
        .progress(progress)
        .line(Line::default().also(preparation(facts)));
    Some(as_attempt(facts, headline.naming([case.news.origin])))
}

/// Tells the harm that a staged case has shown, and offers to switch the rule on again.
pub(super) fn case_result(facts: &Facts<'_>) -> Option<Headline> {
    let run = facts.run;
    let case = facts.case?;
    let (lead, explanation) = words_of_result(facts, case);
    let unreached = lacking(run, case);
    let is_to_reach_all = matches!(case.harm, Harm::Copies { .. } | Harm::Storm);
    let gap = (is_to_reach_all && !unreached.is_empty())
        .then(|| format!("It has not reached {}.", facts.names(&unreached)));
    let line = Line::new(explanation)
        .also(gap)
        .also(preparation(facts))
        .announced();

    let headline = Headline::new(lead).line(line).naming([case.news.origin]);
    let repair = repair(facts, &[case.rule]);
    let headline = if facts.subject.cases.pause_at(run) == Some(run.now()) {
        headline
            .result("Time has stopped here.")
            .button(Button::new("Go on", Action::Time(TimeAction::Play)))
            .other_button(repair)
    } else {
        headline.result("").button(repair)
    };
    Some(as_attempt(facts, headline))
}

/// Tells what the switch that the visitor has just flipped changes, and offers the case that shows it.
pub(super) fn switch(facts: &Facts<'_>) -> Option<Headline> {
    let run = facts.run;
    let rule = flipped_rule(facts)?;
    let (effect, explanation) = if rule.is_on(run) {
        effect_of_rule(run, rule)?
    } else {
        effect_of_lack(run, rule)
    };
    // Without the UUID, a busy room needs no help to show the harm.
    let needs_case = !rule.is_on(run) && Rule::NUMBERED.contains(&rule) && Rule::Uuid.is_on(run);

    let staging = facts.subject.cases.staging(run, facts.snapshot);
    let button = match staging {
        Staging::Now(rule) => Some(Button::new(
            case_label(run, rule),
            Action::Rules(RulesAction::StageCase),
        )),
        Staging::AfterRepair(_) | Staging::Impossible => None,
    };
    let line = match staging {
        Staging::AfterRepair(commands) if needs_case => {
            Line::new("The room's faults would hide what this rule does.")
                .button(Button::giving("End the faults first", commands))
        }
        Staging::Impossible if needs_case => {
            Line::new("The page has found no case to show in this room.").also([explanation])
        }
        _ => Line::new(explanation),
    };
    Some(as_attempt(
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
        facts.showcase_progress.and_then(Progress::tried).is_none() && !facts.page.is_beside_editor;
    Rule::last_switched(facts.run).filter(|_| is_free_play && facts.snapshot.summary.up > 1)
}

/// Lists the settings and links that earlier cases have left in the room, and offers to take them back.
pub(super) fn leftovers(facts: &Facts<'_>, headline: &Headline) -> Option<Line> {
    let is_after_case = facts.case.is_none() && !facts.run.has_storm();
    let is_free = headline.kind != Kind::Attempt || flipped_rule(facts).is_some();
    let changes = changes_in_words(facts)
        .filter(|_| is_after_case && is_free && facts.page.work.is_none())?;
    Some(Line::new(format!("The room still has {changes}.")).other_button(repair(facts, &[])))
}

/// Marks a headline as one about a switch or a case: it has a strong button, and keeps up with the run.
fn as_attempt(facts: &Facts<'_>, headline: Headline) -> Headline {
    headline
        .about(facts.followed.map(|audience| audience.news))
        .kind(Kind::Attempt)
        .look(Look::Strong)
        .live()
}

/// Returns the sentence about what the staged case has changed in the room.
fn preparation(facts: &Facts<'_>) -> Option<String> {
    Some(format!(
        "For the experiment, the room has {}.",
        changes_in_words(facts)?
    ))
}

/// Returns the label of the button that stages the case of a rule.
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

/// Returns the end of the headline and the second line for a rule that is on again.
///
/// Returns `None` for a rule whose effect shows in the usual count of who has heard.
fn effect_of_rule(run: &Simulation, rule: Rule) -> Option<(String, String)> {
    let is_stuck = !Rule::Rounds.is_on(run) && missing(run).next().is_some();
    let remark = if is_stuck {
        "Only a round would repair the cards that are behind."
    } else {
        ""
    };
    let (effect, explanation) = match rule {
        Rule::Uuid => (
            "All copies share one, so no node passes a message on twice.".to_owned(),
            remark.to_owned(),
        ),
        Rule::Ttl => (
            format!("A message ends after at most {}.", hops(run)),
            remark.to_owned(),
        ),
        Rule::Version => (
            "So an old book cannot replace a newer one.".to_owned(),
            remark.to_owned(),
        ),
        Rule::Peers => {
            let peers = counted(run.settings().peers() as u64, "peer");
            (
                String::new(),
                format!("A node with fewer than {peers} adds the owner of a book that reaches it."),
            )
        }
        _ => return None,
    };
    Some((effect, explanation))
}

/// Returns the end of the headline and the second line for a rule that is off.
fn effect_of_lack(run: &Simulation, rule: Rule) -> (String, String) {
    let has_brake = Rule::Uuid.is_on(run) || Rule::Ttl.is_on(run);
    let effect = match rule {
        Rule::Rounds => "A book leaves only when you press Gossip.",
        Rule::Forward => "A book gets only as far as its owner's peers.",
        Rule::Uuid => "Without that unique ID, a copy looks like a new message.",
        Rule::Ttl => "Without that time to live, a message's hops have no limit.",
        Rule::Version => "They believe whatever arrives last.",
        Rule::Refute => "A node ignores forged versions of its own book.",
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
        Rule::Rounds => {
            "Nobody repeats it. Telling a book once is enough, as long as nobody misses it."
        }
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

/// Returns the lead and the rest of the headline while a case is under way.
fn words_before_result(facts: &Facts<'_>, case: &Case) -> (String, String) {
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
            "The first message is slow.".to_owned(),
        ),
    }
}

/// Returns the headline and the second line once a case has its result.
fn words_of_result(facts: &Facts<'_>, case: &Case) -> (String, String) {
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
            format!(
                "It came last, and replaced {book}. It was no duplicate: only its version says that it is older."
            ),
        ),
    }
}

/// Offers to take back all that cases have changed, and to switch some rules on; `None` if there is nothing to do.
fn repair(facts: &Facts<'_>, rules: &[Rule]) -> Option<Button> {
    let run = facts.run;
    let mut commands = facts.subject.cases.undoing_commands(run);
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

    Some(Button::giving(label, commands))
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
    for opposite in facts.subject.cases.undoing_commands(run) {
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
