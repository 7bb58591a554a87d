//! What has to hold of the playground's story after each action. It compares typed facts with the run.

use super::checklist::{Checklist, Fault};
use crate::analysis::diagnosis::{Barrier, Cause, Finding, Lack, diagnose, missing};
use crate::message::NodeId;
use crate::page::action::{Place, View};
use crate::page::model::Model;
use crate::page::model::tests::browser::Tab;
use crate::page::subject::following::Followed;
use crate::simulation::{Simulation, Status};

pub(crate) fn check(model: &Model, list: &mut Checklist) -> Result<(), Fault> {
    let room = &model.room;
    // An exchange and a comparison have stories of their own, and a seek shows only its progress.
    let is_playground = model.route == Place::Playground.into()
        && model.stage.view != View::Compare
        && room.exchange.is_none()
        && !model.session.is_seeking();
    if !is_playground {
        return Ok(());
    }
    let story = model.pacer.shown();

    // The picture, the legend and the meter read the same field.
    let followed = room.followed_news.as_deref();
    let subject = followed.map(|it| it.audience.news.origin);
    if let Some(topic) = story.topic {
        list.same(
            "all parts have the same subject",
            subject,
            Some(topic.origin),
        )?;
    }
    // While time passes, a card is updated only if it is in sight.
    let cards = model.features.cards.view().contents.clone();
    for card in cards.contents().filter(|_| !cards.is_playing) {
        let subject_row = card.table.iter().find(|row| Some(row.person.id) == subject);
        let lit_row = card.table.iter().find(|row| row.is_followed);
        list.same("all parts have the same subject", subject_row, lit_row)?;
    }

    // Between two refreshes of playback, the run is a frame ahead of the page.
    if model.session.playback.is_playing && model.snapshot.now < model.session.run().now() {
        return Ok(());
    }
    followed.map_or(Ok(()), |followed| {
        check_facts(model.session.run(), followed, list)
    })
}

/// Ends every fault, and waits until the room has stopped learning. If a running node still lacks a book, the caption has to name a cause
/// that the diagnosis finds for some missing book.
pub(crate) fn check_recovery(tab: &mut Tab, list: &mut Checklist) -> Result<(), Fault> {
    for line in ["calm", "heal", "loss 0%", "thaw", "restart all"] {
        // It is refused if there is no such fault.
        tab.try_to_give(line);
    }
    let mut lacks = Vec::new();
    loop {
        tab.try_to_give("run 10 rounds");
        let before =
            std::mem::replace(&mut lacks, Vec::from_iter(missing(tab.model.session.run())));
        if lacks.is_empty() || lacks == before {
            break;
        }
    }

    let run = tab.model.session.run();
    let story = tab.model.pacer.shown();
    let said = format!("{} {}", story.headline(), story.second_line).to_lowercase();
    let is_explained = lacks.iter().any(|&(node, origin)| {
        let diagnosis = diagnose(run, Lack::Rumor(origin));
        let cause = match &diagnosis.of(node).expect("a cause").cause {
            Cause::OnItsWay => &Cause::CannotTell(None),
            Cause::NoLastingWay(from) if said.contains("two sides") => &Cause::NoWay(*from),
            cause => cause,
        };
        let knows_nobody = [node, origin]
            .iter()
            .any(|id| run.members().get(*id).unwrap().node.peers().is_empty());
        said.contains(&cause.name().to_lowercase())
            || knows_nobody
                && ["knows nobody", "know nobody"]
                    .iter()
                    .any(|words| said.contains(words))
    });
    let wrong = (!lacks.is_empty() && !is_explained)
        .then(|| (said, diagnose(run, Lack::Rumor(lacks[0].1))));
    list.same(
        "without faults all learn all, or the caption says why not",
        None,
        wrong,
    )
}

fn check_facts(run: &Simulation, followed: &Followed, list: &mut Checklist) -> Result<(), Fault> {
    let news = followed.audience.news;
    if !news.is_newest(run) {
        return Ok(());
    }

    let mut informed = run.ids_where(|member| member.status != Status::Dead);
    informed.retain(|id| *id == news.origin || run.holds_newest(*id, news.origin));
    list.same(
        "those who are counted as informed are",
        informed.len(),
        followed.audience.heard,
    )?;

    for finding in followed
        .stop
        .iter()
        .flat_map(|stop| &stop.diagnosis.findings)
    {
        let wrong = Some(finding).filter(|finding| !holds(run, finding, &informed));
        list.same("those who are blamed are down or cut off", None, wrong)?;
    }
    Ok(())
}

fn holds(run: &Simulation, finding: &Finding, informed: &[NodeId]) -> bool {
    let status = |id: &NodeId| run.members().get(*id).map(|member| member.status);
    let nodes = &finding.nodes;
    if nodes.iter().any(|id| informed.contains(id)) {
        return false;
    }

    match &finding.cause {
        Cause::Frozen => nodes.iter().all(|id| status(id) == Some(Status::Frozen)),
        Cause::Dead => nodes.iter().all(|id| status(id) == Some(Status::Dead)),
        Cause::Behind(down) | Cause::TellersDown(down) => {
            down.iter().all(|id| status(id) != Some(Status::Up))
        }
        Cause::CutOff(Barrier::Cut) => !run.network().links.is_whole(),
        _ => true,
    }
}
