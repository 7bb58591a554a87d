//! No output of a check has a piece of a secret, wherever it stands and however the file is broken.

use std::collections::BTreeSet;

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD as BASE64;

use super::*;
use crate::base::rng::{Seed, mix};
use crate::check::systems::SYSTEMS;
use crate::check::systems::tests::examples;

/// Shapes of secrets. Each `@` is a random piece, and each `^` one in capitals.
const SECRETS: &str = "@|@=|@==|@+@/@=|@=@|@,@=@|@;@ @|@{@=@}|@.@(@)|@ @=@|@ -@|@ --@|-@|^_@=@|@:@|cluster-@=@|cluster.@=1|@-@ @|@#@=@";
/// Ways to write a `SECRET`, also for a setting `KNOWN` that the check reads.
const PLACES: [&str; 24] = [
    "requirepass\nSECRET",
    "key:\n  SECRET",
    "encrypt = \"SECRET\"",
    "keystore_password: SECRET",
    "keystore_password: \"SECRET\"",
    "\"encrypt\": \"SECRET\",",
    "requirepass \"SECRET\"",
    "keys = [\"SECRET\"]",
    "keys = [\n  \"SECRET\",\n]",
    "keys:\n  - SECRET",
    "key: |\n  SECRET\n  SECRET",
    "key = <<EOF\nSECRET\nEOF",
    "key = \"\"\"\nSECRET\n\"\"\"",
    "command: agent -encrypt=SECRET",
    "agent --encrypt 'SECRET'",
    "GOSSIP_KEY=SECRET",
    "<password>SECRET</password>",
    "config.SecretKey = []byte(\"SECRET\")",
    "key := `\nSECRET\n`",
    "list, err := memberlist.Create(`SECRET`)",
    "password = \"SECRET",
    "KNOWN = \"SECRET\"",
    "KNOWN: 'SECRET'",
    "--KNOWN=\"SECRET\"",
];
/// Ways to put one at the end of a line.
const ENDINGS: [&str; 4] = [
    " # SECRET",
    " // SECRET",
    "; login(\"SECRET\")",
    " --password='SECRET'",
];

struct Random(u64);

impl Random {
    fn below(&mut self, bound: usize) -> usize {
        self.0 = mix(self.0.wrapping_add(1));
        (self.0 % bound as u64) as usize
    }

    fn one<T>(&mut self, all: impl IntoIterator<Item = T>) -> T {
        let mut all = Vec::from_iter(all);
        all.swap_remove(self.below(all.len()))
    }

    /// Returns a secret, and adds its random pieces to the list.
    fn secret(&mut self, pieces: &mut Vec<String>) -> String {
        let mut secret = String::new();
        for sign in self.one(SECRETS.split('|')).chars() {
            let letters = match sign {
                '@' => "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789",
                '^' => "ABCDEFGHIJKLMNOPQRSTUVWXYZ",
                _ => {
                    secret.push(sign);
                    continue;
                }
            };
            let piece: String = (0..10).map(|_| self.one(letters.chars())).collect();
            secret += &piece;
            pieces.push(piece.to_lowercase());
        }
        secret
    }

    /// Cuts a file off, or takes one of its signs out.
    fn damage(&mut self, text: &mut String) {
        let signs =
            Vec::from_iter(text.match_indices(['"', '{', '}', '[', ']', ':', '=', '>', '\n']));
        if let Some(&(at, _)) = signs.get(self.below(signs.len() + 1)) {
            let end = if self.below(3) == 0 {
                text.len()
            } else {
                at + 1
            };
            text.replace_range(at..end, "");
        }
    }
}

/// Returns all that terminal and page can say about a text, with the advice for each setting that it has and for one more.
fn outputs(text: &str, system: Option<&str>) -> String {
    let question = Question {
        text: text.to_owned(),
        system: system.map(str::to_owned),
        ..Question::default()
    };
    let config = match Configuration::read(text, system) {
        Ok(config) => config,
        Err(why) => return why,
    };
    let link = BASE64.decode(question.link().split('.').nth(1).expect("a body"));
    let safety = SafetyCheck::plan(&config, question.given, None).expect("usual conditions");
    let answer = safety.report();
    let mut all = vec![
        String::from_utf8(link.expect("base64")).expect("JSON"),
        format!("{config}{config:#}"),
        json::report(&config, &safety, &answer).to_string(),
        text::report(&answer, safety.given, true),
        answer.conclusion(),
    ];
    for pool in config.pools() {
        let found = pool.found.iter().map(|it| it.key);
        for key in found.chain(pool.modelled().filter(|key| !key.is_fixed).last()) {
            let paste = pool.paste(key.names[0], pool.default_amount(key.names[0]));
            all.extend(paste.replaced().map(|it| it.shown_old.clone()));
            all.push(paste.line);
        }
    }
    all.join("\n")
}

#[test]
#[cfg_attr(feature = "quick-tests", ignore)]
fn no_output_has_a_piece_of_a_secret() {
    let of_examples = examples().into_iter().map(|text| {
        let config = Configuration::read(text, None).expect("an example");
        (config.system, text.to_owned())
    });
    let of_tables = SYSTEMS.iter().map(|system| {
        let keys = system.keys.iter().filter(|key| !key.is_fixed).take(3);
        let lines =
            keys.map(|key| format!("{} = \"{}\"\n", key.names[0], key.usual.trim_matches('"')));
        (system, lines.collect())
    });
    let files = Vec::from_iter(of_examples.chain(of_tables));

    let mut leaks = BTreeSet::new();
    let count = files.len() as u64;
    for case in 0..crate::test_support::cases(4 * count, 40 * count) {
        let mut random = Random(Seed(170).nth(case).0);
        let (system, file) = &files[(case % count) as usize];
        let mut file = file.clone();
        if random.below(2) == 0 {
            random.damage(&mut file);
        }
        let mut lines = Vec::from_iter(file.lines().chain([""]).map(str::to_owned));
        let mut pieces = Vec::new();

        let at = random.below(lines.len());
        let secret = random.secret(&mut pieces);
        if random.below(4) == 0 {
            lines[at] += &random.one(ENDINGS).replace("SECRET", &secret);
        } else {
            let known = random.one(&system.keys).names[0];
            let place = random
                .one(PLACES)
                .replace("KNOWN", known)
                .replace("SECRET", &secret);
            let indent = " ".repeat(lines[at].len() - lines[at].trim_start().len());
            lines.insert(
                at,
                indent.clone() + &place.replace('\n', &format!("\n{indent}")),
            );
        }

        let text = lines.join("\n");
        let said = outputs(&text, (random.below(2) == 0).then_some(system.name));
        let has_piece = |line: &&str| {
            pieces
                .iter()
                .any(|it| line.to_lowercase().contains(&it[2..8]))
        };
        leaks.extend(
            said.lines()
                .find(has_piece)
                .map(|line| format!("{text}\ngives {line:.300}\n")),
        );
    }
    assert!(leaks.is_empty(), "{}", Vec::from_iter(leaks).join("\n"));
}

#[test]
fn the_keys_of_a_file_are_listed_and_the_pieces_of_its_values_are_not() {
    for (text, others) in [
        (
            "encrypt = \"NotAKey0=\"\nretry_join = [\"a\"]",
            "encrypt retry_join",
        ),
        (
            "encrypt = \"NotAKey0=\"\nretry_join = [\"a\"]\n}",
            "encrypt retry_join",
        ),
        (
            "num_tokens: 16\nkeystore_password: not,a=key",
            "num_tokens keystore_password",
        ),
        (
            "cluster-enabled yes\nrequirepass not;a key\nport 1",
            "cluster-enabled requirepass port",
        ),
        (
            "keys:\n  - not --a-key\ncluster-enabled yes\n}",
            "cluster-enabled",
        ),
        (
            "cluster-enabled yes\nrequirepass\nnot a-key",
            "cluster-enabled",
        ),
        (
            "num_tokens: 4\nlogin: a.b(c\nkey:\n  not=a-key\n[",
            "num_tokens",
        ),
        (
            "redis-server --cluster-enabled yes --requirepass --not-a-key",
            "cluster-enabled requirepass",
        ),
    ] {
        let config = Configuration::read(text, None).expect(text);
        assert_eq!(config.others.join(" "), others, "{text}");
    }
}

#[test]
fn advice_leaves_a_comment_in_the_file_and_out_of_the_output() {
    let text = "gossip_lan {\n  suspicion_mult = 3 # login: not-a-key\n}\n";
    let config = Configuration::read(text, None).expect(text);
    let paste = config.paste("suspicion-mult", config.default_amount("suspicion-mult"));

    assert_eq!(paste.line, "suspicion_mult = 4");
    assert_eq!(config.pasted(text, &paste), text.replace('3', "4"));
}

#[test]
fn a_password_that_yaml_reads_as_a_section_is_not_shown() {
    for value in [" {Zq7xKv9: ab}", "\n  Zq7xKv9: ab"] {
        let text = format!("phi_convict_threshold: 8\nkeystore_password:{value}");
        assert!(
            !outputs(&text, Some("cassandra")).contains("Zq7xKv9"),
            "{text}"
        );
    }
}
