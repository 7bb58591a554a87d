//! Tests of the command `protocol`.

use super::parse::ConfigError;
use super::parse::{named, names};
use super::*;

fn read(line: &str) -> Result<String, ConfigError> {
    let words: Vec<&str> = line.split(' ').collect();
    ProtocolConfig::read(&words).map(|choice| in_new_room(choice).to_string())
}

fn in_new_room(choice: ProtocolConfig) -> ProtocolConfig {
    choice.after(&ProtocolConfig::default())
}

#[test]
fn written_options_are_parsed_back() {
    assert_eq!(ProtocolConfig::default().to_string(), "flooding@1");
    for (said, written) in [
        ("flooding", "flooding@1"),
        ("flooding@1 over everyone@1", "flooding@1 over everyone"),
    ] {
        assert_eq!(read(said).as_deref(), Ok(written));
        assert_eq!(read(written).as_deref(), Ok(written), "{said}");
    }
}

#[test]
fn a_run_of_an_earlier_version_uses_the_current_one_and_a_note_says_so() {
    let corrected = |line: &str| -> Vec<String> {
        let words: Vec<&str> = line.split(' ').collect();
        let choice = ProtocolConfig::read(&words).expect(line);
        let today = line.replace("@1", "");
        assert_eq!(
            in_new_room(choice).to_string(),
            read(&today).expect(&today),
            "{line}"
        );
        choice.corrected().collect()
    };
    let sentence = "this run was made with version 1 of swim, which has been corrected since; it may go differently now";
    assert_eq!(corrected("flooding@1 over swim@1 riders 4"), [sentence]);
    for line in ["flooding over swim", "flooding", "flooding@1"] {
        assert_eq!(corrected(line), [""; 0], "{line}");
    }
    // Recordings of the first release contain no version of the membership protocol.
    for about in Membership::ALL {
        let line = format!("flooding@1 over {}", about.name);
        let is_corrected = about.version > about.unsaid_version;
        assert_eq!(corrected(&line).len(), usize::from(is_corrected), "{line}");
    }
}

#[test]
fn the_versions_of_a_scenario_are_stated_separately() {
    let choice = ProtocolConfig::read(&["flooding", "over", "swim"]).expect("there are both");
    let made_with = |versions: &[&str]| {
        let versions: Vec<String> = versions.iter().map(ToString::to_string).collect();
        choice.made_with(&versions)
    };
    let old = made_with(&["fixed@1", "swim@1"]).expect("there was such a version");
    assert_eq!((old.corrected().count(), old), (1, choice));
    assert!(made_with(&["swim@99"]).is_err_and(|why| why.contains("version 99 of swim")));
    let today: Vec<String> = choice.versions().collect();
    let today = choice.made_with(&today).expect("it is of today");
    assert_eq!(today.corrected().count(), 0);
}

#[test]
fn the_default_protocols_have_their_first_versions() {
    // A recording without `protocol` contains no version. Before either of these two protocols can be corrected,
    // recordings need a place for it.
    let default = ProtocolConfig::default();
    assert_eq!(default.versions().count(), 0, "{default}");
}

#[test]
fn words_that_can_follow_are_suggested() {
    let members: Vec<&str> = Membership::ALL.iter().map(|about| about.name).collect();
    assert_eq!(words_after(&["flooding", "over"]), members);
    assert_eq!(words_after(&["flooding"]), ["over"]);
    assert_eq!(words_after(&["flooding", "over", "fixed"]), [] as [&str; 0]);
    assert_eq!(words_after(&["rumor", "ties"]), ["start", "first"]);
}

#[test]
fn an_option_is_known_by_the_names_that_its_users_give_it() {
    for (written, meant) in [
        (
            "gossipsub D 8 d_LOW 6 Dhi 12 DLazy 6",
            "gossipsub degree 8 low 6 high 12 lazy 6",
        ),
        (
            "mail over swim SuspicionMult 6 indirect_checks 1",
            "mail over swim suspicion 6 helpers 1",
        ),
        (
            "mail over phi phi_convict_threshold 12",
            "mail over phi threshold 12",
        ),
    ] {
        assert_eq!(read(written), read(meant), "{written}");
    }
    for about in Dissemination::ALL.iter().chain(Membership::ALL) {
        for option in about.options {
            for name in option.also {
                let named = about
                    .options
                    .iter()
                    .filter(|other| other.place(name).is_some());
                assert_eq!(named.count(), 1, "{name} of {}", about.name);
            }
        }
    }
    for (written, why) in [
        (
            "gossipsub E 8",
            "gossipsub has no option E; its options are plain|idontwant, ",
        ),
        (
            "gossipsub degre 8",
            "gossipsub has no option degre. Did you mean degree?",
        ),
        (
            "mail over swim supicion 8",
            "swim has no option supicion. Did you mean suspicion?",
        ),
    ] {
        let error = read(written).expect_err(written).sentence;
        assert!(error.starts_with(why), "{error}");
    }
}

#[test]
fn default_numbers_are_adapted_to_written_ones() {
    for (options, taken) in [
        ("gossipsub plain degree 20", "degree 20 high 20"),
        ("gossipsub plain degree 3", "degree 3 low 3"),
        ("gossipsub plain low 15", "degree 15 low 15 high 15"),
        ("gossipsub plain high 4", "degree 4 low 4 high 4"),
        ("gossipsub plain history 1", "history 1 announced 1"),
        ("flooding over cyclon view 5", "view 5 shuffle 5"),
        ("flooding over heartbeat cleanup 10", "fail 10 cleanup 10"),
    ] {
        let chosen = read(options).expect(options);
        let whole = options.split(' ').collect::<Vec<_>>();
        let count = whole.len() - 2;
        let whole = format!("{} {taken}", whole[..count].join(" "));
        assert_eq!(Ok(&chosen), read(&whole).as_ref(), "{options}");
        // In the form that the first release recorded.
        let line = options.replacen(' ', "@1 ", 1);
        let recorded = ProtocolConfig::read(&line.split(' ').collect::<Vec<_>>()).expect(&line);
        let (settled, notes) = recorded.settled();
        assert_eq!(settled.conflict(), None);
        assert!(!notes.is_empty(), "{options}");
    }
}

#[test]
fn conflicting_numbers_are_adapted_with_a_note() {
    for (options, note, taken) in [
        (
            "gossipsub plain degree 20 high 12",
            "degree 20 is more than high 12, so high 20 is used",
            "gossipsub plain degree 20 high 20",
        ),
        (
            "gossipsub plain low 8 high 5",
            "low 8 is more than high 5, so high 8 is used",
            "gossipsub plain degree 8 low 8 high 8",
        ),
        (
            "flooding over cyclon view 5 shuffle 9",
            "shuffle 9 is more than view 5, so view 9 is used",
            "flooding over cyclon view 9 shuffle 9",
        ),
    ] {
        // As typed, and in the form that the first release recorded.
        for line in [options.to_owned(), options.replacen(' ', "@1 ", 1)] {
            let words: Vec<&str> = line.split(' ').collect();
            let chosen = ProtocolConfig::read(&words).expect(&line);
            assert!(
                chosen.meaning().contains(note),
                "{line}: {}",
                chosen.meaning()
            );
            let (settled, notes) = chosen.settled();
            assert_eq!(Ok(in_new_room(settled).to_string()), read(taken));
            assert!(notes.iter().any(|found| found == note), "{notes:?}");
            assert_eq!(settled.settled(), (settled, Vec::new()));
        }
    }
}

#[test]
fn default_numbers_do_not_conflict_and_any_conflict_can_be_settled() {
    let all = Dissemination::ALL
        .iter()
        .map(|about| (Layer::Dissemination, about));
    let all = all.chain(
        Membership::ALL
            .iter()
            .map(|about| (Layer::Membership, about)),
    );
    for (layer, about) in all.filter(|(_, about)| !about.in_order.is_empty()) {
        let place = |all: &[ProtocolInfo]| named(all, about.name).expect("it is there");
        let usual = match layer {
            Layer::Dissemination => ProtocolConfig::of(place(Dissemination::ALL)),
            Layer::Membership => ProtocolConfig::default().over(place(Membership::ALL)),
        };
        assert_eq!(usual.conflict(), None, "{}", about.name);
        // Each of these numbers at its default, its minimum and its maximum.
        let is_in_order = |(_, option): &(usize, &ProtocolOption)| {
            let mut pairs = about.in_order.iter();
            pairs.any(|(less, more)| [*less, *more].contains(&option.words[0]))
        };
        let options: Vec<_> = about
            .options
            .iter()
            .enumerate()
            .filter(is_in_order)
            .collect();
        for which in 0..3_usize.pow(u32::try_from(options.len()).expect("a few")) {
            let mut choice = usual;
            let mut rest = which;
            for (place, option) in &options {
                let (least, most, usual) = option.number.expect("it has one");
                choice = choice.with(layer, *place, 0, [usual, least, most][rest % 3]);
                rest /= 3;
            }
            assert_eq!(choice.settled().0.conflict(), None, "{choice}");
        }
    }
}

#[test]
fn an_invalid_word_is_refused_at_its_position() {
    let members = format!("over must be followed by one of {}", names(Membership::ALL));
    let nothing = format!(
        "flooding has no options; only a membership protocol can follow: over {}",
        names(Membership::ALL)
    );
    for (line, word, sentence) in [
        ("flooding over hills", 2, members.as_str()),
        (
            "flooding@700",
            0,
            "this run was made with version 700 of flooding, and this Watercooler has version 1; open it with the newest one",
        ),
        (
            "flooding over fixed@0",
            2,
            "fixed@0 should be like fixed@1: a name and its version",
        ),
        ("flooding fast", 1, nothing.as_str()),
        (
            "rumor push ties third",
            3,
            "ties must be followed by start or first",
        ),
        (
            "rumor push counter 0",
            3,
            "counter needs a number from 1 to 1000",
        ),
    ] {
        let error = read(line).expect_err(line);
        assert_eq!((error.word, error.sentence.as_str()), (word, sentence));
    }
    assert!(read("telepathy").is_err_and(|error| {
        error
            .sentence
            .starts_with("there is no protocol telepathy; there are ")
    }));
    assert!(
        read("memberlist")
            .is_err_and(|error| error.sentence.contains("protocol flooding over memberlist"))
    );
}

#[test]
fn a_profile_sets_the_defaults_of_the_options_that_are_not_written() {
    let read = |text: &str| {
        let words: Vec<&str> = text.split(' ').collect();
        ProtocolConfig::read(&words).expect(text)
    };
    for (text, same) in [
        (
            "gossipsub profile lotus",
            "gossipsub profile lotus degree 8",
        ),
        (
            "gossipsub degree 7 profile lotus",
            "gossipsub profile lotus degree 7",
        ),
        (
            "mail over memberlist profile wan",
            "mail over memberlist profile wan suspicion 6",
        ),
    ] {
        let choice = read(text);
        assert_eq!(choice, read(same), "{text}");
        assert_eq!(choice, read(&choice.to_string()), "{choice}");
    }
    assert_ne!(read("gossipsub profile rust"), read("gossipsub"));
    let round = read("mail over memberlist profile wan").round();
    assert_eq!(round, Some(Span::from_secs(5)));
}
