//! The stories of flooding's rules: what a switch changes, how its case goes, and a storm.

use std::cell::RefCell;

use super::case::{Case, Harm};
use super::{Figures, Offer, Situation, Story, preparations, trouble};
use crate::analysis::diagnosis::missing;
use crate::base::english::{counted, grouped};
use crate::base::text::isolated;
use crate::base::time::SimTime;
use crate::display::caption::YOU;
use crate::display::news::News;
use crate::message::NodeId;
use crate::page::action::{Action, PageAction, TimeAction};
use crate::page::room::prospect::{Dated, refreshed};
use crate::page::room::switches::Rule;
use crate::simulation::{Simulation, Status};

/// The rounds after which a room without a case is searched again.
const SEARCH_ROUNDS: u64 = 5;

/// The case that the visitor has staged, and whether the last switch has one.
#[derive(Debug, Default)]
pub(crate) struct Cases {
    staged: Option<Case>,
    is_possible: RefCell<Option<Dated<bool>>>,
}

impl Cases {
    /// Finds the case for the last switch. Returns its button's label, its commands, and the owner of its book.
    pub(crate) fn stage(
        &mut self,
        situation: Situation<'_>,
    ) -> Option<(&'static str, String, NodeId)> {
        self.forget_search();
        let rule = rule_of_case(situation.run)?;
        let case = self
            .staged
            .insert(Case::find(situation.run, situation.snapshot, rule)?);
        Some((
            case_label(situation.run, rule),
            case.lines.join("; "),
            case.news.origin,
        ))
    }

    pub(crate) fn is_running_in(&self, run: &Simulation) -> bool {
        self.staged
            .as_ref()
            .is_some_and(|case| case.is_running_in(run))
    }

    pub(super) fn forget_search(&mut self) {
        *self.is_possible.get_mut() = None;
    }

    /// Returns the time at which playback should stop, because the next round would wipe the result off the cards.
    pub(crate) fn pause_at(&self, run: &Simulation) -> Option<SimTime> {
        let case = self
            .staged
            .as_ref()
            .filter(|case| case.is_running_in(run))?;
        (case.rule == Rule::Version && Rule::Rounds.is_on(run)).then_some(case.result_at)
    }

    /// Returns the story of a storm, of the staged case, or of the switch that the visitor has just flipped.
    pub(super) fn story(&self, situation: Situation<'_>, followed: Option<News>) -> Option<Story> {
        let run = situation.run;
        let staged = self.staged.as_ref().filter(|case| case.is_running_in(run));
        let story = if run.has_storm() {
            of_storm(situation)
        } else if let Some(case) = staged {
            // The visitor may have chosen another book since.
            situation.last_command()?;
            of_case(situation, case)
        } else {
            let mut story = self.of_switch(situation)?;
            preparations::remind(situation, &mut story);
            story
        };
        Some(Story {
            topic: followed,
            is_trouble: story.offer.is_some(),
            is_attempt: true,
            figures: Figures::Everywhere,
            ..story
        })
    }

    fn of_switch(&self, situation: Situation<'_>) -> Option<Story> {
        let run = situation.run;
        situation.last_command()?;
        let is_free_play = (situation.giver)(run.commands().len() - 1) == YOU
            && situation.tried.is_none()
            && !situation.is_beside_editor;
        let rule = Rule::last_switched(run)
            .filter(|_| is_free_play && situation.snapshot.summary.up > 1)?;
        let (effect, mut aside) = if rule.is_on(run) {
            let is_stuck = !Rule::Rounds.is_on(run) && missing(run).next().is_some();
            let aside = if is_stuck {
                "Only a round would repair the cards that are behind."
            } else {
                ""
            };
            (use_of(run, rule)?, aside.to_owned())
        } else {
            effect_of_lack(run, rule)
        };

        let case_rule = rule_of_case(run)?;
        let age = run.now().since(run.commands().last()?.moment.at);
        let period = age.as_micros() / (SEARCH_ROUNDS * run.round().as_micros()).max(10_000_000);
        let is_possible = refreshed(&self.is_possible, run, period, |run| {
            Case::find(run, situation.snapshot, case_rule).is_some()
        });
        // Without the UUID, a busy room needs no help to show the harm.
        if !is_possible
            && !rule.is_on(run)
            && Rule::NUMBERED.contains(&rule)
            && Rule::Uuid.is_on(run)
        {
            aside +=
                " With this room's size, faults and switches, the page has found no case to show.";
        }
        Some(Story {
            lead: situation.deed()?,
            outcome: Some(effect),
            aside,
            offer: is_possible.then(|| Offer {
                label: case_label(run, case_rule).to_owned(),
                action: PageAction::StageCase,
            }),
            ..Story::default()
        })
    }
}

/// Returns the rule whose case belongs to the last switch. Without the UUID and the TTL, either leads to the storm.
fn rule_of_case(run: &Simulation) -> Option<Rule> {
    let rule = Rule::last_switched(run)?;
    let lacks_both = rule == Rule::Uuid && !rule.is_on(run) && !Rule::Ttl.is_on(run);
    Some(if lacks_both { Rule::Ttl } else { rule })
}

fn case_label(run: &Simulation, rule: Rule) -> &'static str {
    match rule {
        Rule::Rounds => "Let someone miss a book",
        Rule::Uuid => "Count the copies of one book",
        Rule::Ttl if Rule::Uuid.is_on(run) => "Try it without the UUID",
        Rule::Ttl => "Send a book round some loops",
        Rule::Version => "Let an old message arrive late",
        _ => "Send a new book",
    }
}

/// Returns the sentence for a rule that has just been switched.
pub(super) fn switched(run: &Simulation, rule: Rule) -> &'static str {
    let (off, on) = match rule {
        Rule::Rounds => (
            "Nodes no longer gossip in rounds.",
            "Nodes gossip in rounds again.",
        ),
        Rule::Forward => (
            "Nodes now pass nothing on.",
            "Nodes pass messages on again.",
        ),
        Rule::Uuid => ("Nodes no longer check UUIDs.", "Nodes check UUIDs again."),
        Rule::Ttl => (
            "Nodes now ignore the TTL.",
            "Nodes count the TTL down again.",
        ),
        Rule::Version => (
            "Nodes now ignore versions.",
            "Nodes compare versions again.",
        ),
        Rule::Refute => (
            "Nodes no longer correct lies.",
            "Nodes correct lies about themselves again.",
        ),
        Rule::Peers => (
            "Nodes no longer add peers that they hear of.",
            "Nodes now add peers that they hear of.",
        ),
        Rule::RetryJoin => (
            "A newcomer now asks its introducer only once.",
            "A newcomer now asks until its introducer answers.",
        ),
    };
    if rule.is_on(run) { on } else { off }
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

fn of_storm(situation: Situation<'_>) -> Story {
    let run = situation.run;
    let lack = if Rule::Uuid.is_on(run) {
        "Nodes forget UUIDs, so"
    } else {
        "Without the UUID,"
    };
    let cause = if Rule::Ttl.is_on(run) {
        format!(
            "{lack} copies multiply in the loops, until the TTL ends them after {}.",
            hops(run)
        )
    } else {
        format!("{lack} copies multiply in the loops. Without the TTL, they never end.")
    };
    let offer = match trouble::remembering(run) {
        Some(line) => Some(trouble::trying("Let them remember", line)),
        None => preparations::repair(situation, &[Rule::Uuid, Rule::Ttl]),
    };
    let undo = situation.has_visitor_acted().then(|| Offer {
        label: "Undo".to_owned(),
        action: Action::Time(TimeAction::Undo).into(),
    });
    Story {
        lead: "A storm:".to_owned(),
        progress: format!(
            "{} messages are in flight.",
            grouped(run.network().in_flight() as u64)
        ),
        left_out: cause,
        aside: "Time stops whenever the storm has doubled. Press Play to go on.".to_owned(),
        offer,
        other_offer: undo,
        ..Story::default()
    }
}

fn of_case(situation: Situation<'_>, case: &Case) -> Story {
    let run = situation.run;
    let mut story = Story {
        aside: preparations::in_words(situation)
            .map(|changes| format!("For the experiment, the room has {changes}."))
            .unwrap_or_default(),
        named: vec![case.news.origin],
        ..Story::default()
    };
    if case.harm == Harm::Storm
        && News::newest(run, case.news.origin).is_none_or(|news| news.version < case.news.version)
    {
        return Story::plain("First the earlier messages arrive.".to_owned());
    }

    let is_endless = case.harm == Harm::Storm && !case.rule.is_on(run);
    if run.now() < case.result_at || is_endless {
        (story.lead, story.progress) = beginning(situation, case);
        return story;
    }
    let (lead, outcome) = result(situation, case);
    story.lead = lead;
    story.outcome = Some(outcome);
    let unreached = lacking(run, case);
    if matches!(case.harm, Harm::Copies { .. } | Harm::Storm) && !unreached.is_empty() {
        story.left_out = format!("It has not reached {}.", situation.names(&unreached));
    }
    story.offer = preparations::repair(situation, &[case.rule]);
    if case.rule == Rule::Version && run.now() == case.result_at && Rule::Rounds.is_on(run) {
        "Each telling has a new UUID, so this was no duplicate. Time has stopped, so that you can read the cards."
            .clone_into(&mut story.aside);
        story.other_offer = story.offer.replace(Offer {
            label: "Go on".to_owned(),
            action: Action::Time(TimeAction::Play).into(),
        });
    }
    story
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
fn beginning(situation: Situation<'_>, case: &Case) -> (String, String) {
    let run = situation.run;
    let owner = situation.name(case.news.origin);
    let book = isolated(&case.title);
    let so_far = counted(case.news.messages(run).unwrap_or(0), "message");
    match case.harm {
        Harm::Missed(outsider) => (
            format!("{owner} tells {book} once."),
            format!("Just then, {} is cut off.", situation.name(outsider)),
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
fn result(situation: Situation<'_>, case: &Case) -> (String, String) {
    let run = situation.run;
    let origin = case.news.origin;
    let owner = situation.name(origin);
    let book = isolated(&case.title);
    let is_on = case.rule.is_on(run);
    let lacking = lacking(run, case);

    match case.harm {
        Harm::Missed(outsider) => (
            format!("{} has missed {book} for good.", situation.name(outsider)),
            "The links work again, but without rounds nobody repeats it.".to_owned(),
        ),
        Harm::OnlyPeersHear if lacking.is_empty() => (
            format!("Everyone has heard of {book}."),
            format!("All are {owner}'s peers by now."),
        ),
        Harm::OnlyPeersHear => (
            format!("Only {owner}'s peers have heard of {book}."),
            format!("Nobody passes it on to {}.", situation.names(&lacking)),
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
