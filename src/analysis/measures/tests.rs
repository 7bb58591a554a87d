use super::*;
use crate::runs::scenario::ScenarioFile;
use crate::simulation::CompactRun;
use crate::test_support::played;

/// Returns the values of a run that keeps a short log.
fn values(text: &str) -> Values {
    let text = format!("seed 3\nset topology complete\nset gossip 1s\nlatency 10ms\n{text}");
    let script = ScenarioFile::parse(&text).expect(&text);
    let mut room = script.begin(None, &[]).expect(&text);
    room.simulation.disable_log();
    room.finish().expect(&text);
    let mut absences = Absences::default();
    absences.read(&room.simulation);
    Values::of(&room.simulation, &absences, None)
}

/// Returns a value in seconds, or as a share or a rate.
fn number(values: &Values, name: &str) -> f64 {
    let value = values.get(name);
    value.unwrap_or_else(|| panic!("{name} has no value")) as f64 / 1e6
}

impl Values {
    /// Returns the value of a measure by its name; `None` if the run has none.
    pub(crate) fn get(&self, name: &str) -> Option<u64> {
        let found = self.all().find(|(measure, _)| measure.name == name);
        found.expect(name).1
    }
}

#[test]
fn a_crash_is_noticed_by_the_first_then_by_half_and_then_by_all() {
    let values = values("protocol mail over swim\nnew 8\nrun 3s\nkill 8003\nrun 20s");
    let names = ["first_detection_s", "half_detected_s", "all_detected_s"];
    let [first, half, all] = names.map(|name| number(&values, name));
    assert!(0.0 < first && first <= half && half <= all && all < 20.0);
    assert_eq!(values.value(MeasureId::FalseAlarms), Some(0));
    assert_eq!(
        values.value(MeasureId::WorstAccuser),
        None,
        "nobody accused anybody"
    );
    assert_eq!(number(&values, "time_s"), 23.0);
}

#[test]
fn a_slow_node_raises_most_false_alarms() {
    let values = values("protocol mail over swim\nnew 20\nslow 8007 400ms\nrun 60s");
    assert!(number(&values, "false_suspicions_per_node_hour") > 10.0);
    assert!(number(&values, "worst_accuser") > 0.5);
}

#[test]
fn a_partition_has_healed_once_all_think_all_alive() {
    let split = "new 8\nrun 3s\npartition 8001..8004 | 8005..8008";
    let watched = format!("protocol mail over phi\n{split}\nrun 60s\nheal\n");
    let healed = number(&values(&format!("{watched}run 60s")), "healed_s");
    assert!(0.0 < healed && healed < 60.0, "{healed}");
    let early = values(&format!("{watched}run 1ms"));
    assert_eq!(early.value(MeasureId::Healed), None);
    // Without failure detection, agreement counts.
    let news = format!("{split}\nbook 8001 \"Dune\"\nrun 5s\nheal\nrun 20s");
    let values = values(&news);
    assert!(number(&values, "healed_s") > 0.0);
    assert_eq!(values.value(MeasureId::FalseAlarms), None);
    assert_eq!(values.value(MeasureId::FirstDetection), None);
}

#[test]
fn news_that_did_not_arrive_is_counted() {
    let values = values("set peers 0\nset ttl 1\nset topology line\nnew 4\nrun 10s");
    // In a line of four with TTL 1, a node hears its neighbours only: 10 of 16 pairs.
    assert_eq!(values.value(MeasureId::MissingNews), Some(6));
    assert_eq!(values.value(MeasureId::Coverage), Some(625_000));
    let [bytes, each] = ["bytes", "bytes_per_node_s"].map(|name| values.get(name).expect(name));
    assert_eq!(each, bytes * 1_000_000 / 40);
}

#[test]
fn a_log_that_dropped_unread_entries_gives_no_values_about_failures() {
    let mut run = played(
        "protocol mail over swim\nnew 6\nloss 40%\nisolate 8002\nrun 30s\nkill 8003\nloss 0%\nheal\nrun 30s",
    );
    let measured = |run: &Simulation, absences: &mut Absences| {
        absences.read(run);
        Values::of(run, absences, None)
    };
    let whole = measured(&run, &mut Absences::default());
    assert!(whole.get("false_suspicions_per_node_hour") > Some(0));
    let mut copy = CompactRun::new(&mut run, 50, 50).restored();
    let mut absences = Absences::default();
    for ((measure, late), (_, whole)) in measured(&copy, &mut absences).all().zip(whole.all()) {
        let is_from_log = measure.is_about_failures || measure.name == "healed_s";
        assert_eq!(late, whole.filter(|_| !is_from_log), "{}", measure.name);
    }
    copy.remember_like(&run);
    assert_eq!(measured(&copy, &mut absences), whole, "the log is back");
}

#[test]
fn with_every_protocol_each_total_of_messages_and_bytes_is_that_of_the_network() {
    use crate::analysis::narration::MessageOutcomes;
    use crate::test_support::{cases, logged, rooms::Room};

    for seed in 0..cases(26, 234) {
        let Room { run, lines, .. } = Room::of(seed);
        let values = Values::of(&run, &Absences::default(), None);
        let summary = run.summary();
        let links = run.network().accounts().map(|(.., account)| account.sent);
        let (messages, bytes) = links.fold((0, 0), |(messages, bytes), sent| {
            (messages + sent.messages, bytes + sent.bytes)
        });

        let totals = [
            values.value(MeasureId::Messages),
            Some(summary.sent),
            Some(MessageOutcomes::from(&summary).sent),
        ];
        assert_eq!(totals, [Some(messages); 3], "{lines}");
        assert_eq!(values.value(MeasureId::Bytes), Some(bytes), "{lines}");
        // The log has no entry for each message that waited at a node when it was killed.
        let in_log = logged(&run, SimTime::ZERO..=SimTime::MAX);
        assert!(
            run.journal().dropped() > 0 || (in_log..=in_log + summary.dead).contains(&messages),
            "{in_log} of {messages}: {lines}"
        );
    }
}
