//! Writes a setting that the configuration does not have yet, beside one that it has and in the same syntax.

use std::ops::Range;

use super::{Change, Edit, Place, name_in, periodic};
use crate::check::systems::Configuration;
use crate::check::systems::entries::{Entry, Form};
use crate::check::systems::names::{Name, before};

/// Returns a change that adds lines at the end.
fn at_end(new: String) -> Change {
    (new.clone(), Place::End, Edit::above(usize::MAX, new))
}

/// Returns a change that adds lines above that one.
fn above(line: usize, new: String) -> Change {
    let place = if line > 1 {
        Place::Below(line - 1)
    } else {
        Place::End
    };
    (new.clone(), place, Edit::above(line, new))
}

/// Returns a change that puts something before and after a `part` of the `text` of a line.
fn around(line: usize, text: &str, part: Range<usize>, [start, end]: [&str; 2]) -> Change {
    let new = format!("{start}{}{end}", text.get(part.clone()).unwrap_or_default());
    let edit = Edit::replacing(line, text, part, new.clone());
    (new, Place::Within(line), edit)
}

fn indentation(line: &str) -> &str {
    &line[..line.len() - line.trim_start().len()]
}

impl Configuration {
    /// Returns the change that adds a setting.
    pub(super) fn addition(&self, lines: &[&str], name: Name, value: &str) -> Change {
        let is_program = self.is_rust()
            || self.system.name == "memberlist"
            || self.system.name.starts_with("gossipsub");
        if is_program {
            return self.statement(lines, name, value);
        }
        let sections = self.sections_for(name);
        let leaf = if self.system.name == "Hazelcast" {
            name.whole
        } else {
            name.leaf
        };
        if let Some(change) = self.in_empty_section(lines, &sections, leaf, value) {
            return change;
        }
        // The deepest section that is there already; without any, a setting of this system.
        let within = (1..=sections.len()).rev().find_map(|depth| {
            let outer = sections[..depth].join(".");
            let is_child = |own: &&Entry| {
                !own.form.is_code() && !own.is_conditional && before(own.parent(), &outer).is_some()
            };
            Some((depth, self.document.entries.iter().find(is_child)?))
        });
        let Some((depth, anchor)) = within.or_else(|| Some((0, self.anchor(&sections)?))) else {
            return self.without_anchor(&sections, leaf, name, value);
        };
        let line = lines.get(anchor.line - 1).copied().unwrap_or_default();
        let (start, Some(at)) = (indentation(line), name_in(line, anchor)) else {
            return self.without_anchor(&sections, leaf, name, value);
        };
        let lead = line[..at].trim_end_matches(['"', '\'']);
        match anchor.form {
            Form::Flag | Form::Environment => self.flag(lines, anchor, name, value),
            form if form.is_code() => self.without_anchor(&sections, leaf, name, value),
            Form::Xml => above(
                anchor.line,
                self.nested(Form::Xml, &sections[depth..], leaf, value, start),
            ),
            form if lead.trim().is_empty() => {
                let comma = if form == Form::Json { "," } else { "" };
                let new = self.nested(form, &sections[depth..], leaf, value, start) + comma;
                if start.is_empty() && depth == 0 && comma.is_empty() {
                    at_end(new)
                } else {
                    above(anchor.line, new)
                }
            }
            Form::Assigned | Form::Spaced if depth == 0 => {
                self.without_anchor(&sections, leaf, name, value)
            }
            form => {
                let form = if form == Form::Yaml { Form::Json } else { form };
                let new = self.nested(form, &sections[depth..], leaf, value, "");
                let new: Vec<&str> = new.lines().map(str::trim).collect();
                let quoted = lead.len()..at + anchor.name.len() + at - lead.len();
                around(
                    anchor.line,
                    line,
                    quoted,
                    [&format!("{}, ", new.join(" ")), ""],
                )
            }
        }
    }

    /// Returns the change that fills a section of YAML that is written as `{}`. A second one of that name would be refused or lost.
    fn in_empty_section(
        &self,
        lines: &[&str],
        sections: &[&str],
        leaf: &str,
        value: &str,
    ) -> Option<Change> {
        (1..=sections.len()).rev().find_map(|depth| {
            let (path, empty) = (
                sections[..depth].join("."),
                format!("{}: {{}}", sections[depth - 1]),
            );
            let is_it = |own: &&Entry| {
                own.path == path
                    && lines
                        .get(own.line - 1)
                        .is_some_and(|line| line.trim() == empty)
            };
            let line = self.document.entries.iter().find(is_it)?.line;
            let old = lines[line - 1];
            let new = self.nested(
                Form::Yaml,
                &sections[depth - 1..],
                leaf,
                value,
                indentation(old),
            );
            let edit = Edit::replacing(line, old, 0..old.len(), new.clone());
            Some((new, Place::Instead(line), edit))
        })
    }

    /// Returns the section of Loki's chart that takes settings of memberlist, if these are its values and they have no other place.
    /// The chart's own section `memberlist` is about a service of Kubernetes.
    fn section_of_chart(&self) -> Option<&'static str> {
        let has = |start: &str| {
            self.document
                .entries
                .iter()
                .any(|own| own.path.starts_with(start))
        };
        let is_chart =
            has("loki.commonConfig") || has("loki.extraMemberlistConfig") || has("deploymentMode");
        if has("loki.memberlistConfig.") {
            Some("memberlistConfig")
        } else {
            (is_chart && !has("loki.structuredConfig.memberlist."))
                .then_some("extraMemberlistConfig")
        }
    }

    /// Returns the sections of a setting in a file, the outermost first.
    fn sections_for(&self, name: Name) -> Vec<&'static str> {
        let own = name.sections().split('.').filter(|own| !own.is_empty());
        match (self.system.name, name.leaf) {
            ("Akka, Pekko", _) => std::iter::once(self.root()).chain(own).collect(),
            ("Hazelcast", _) => vec!["hazelcast", "properties"],
            (_, "heartbeat_period" | "heartbeat_timeout") if self.profile() == "mimir" => {
                vec!["ingester", "ring"]
            }
            (_, "heartbeat_period") => vec!["ingester", "lifecycler"],
            (_, "heartbeat_timeout") => vec!["ingester", "lifecycler", "ring"],
            _ if name.sections() == "memberlist"
                && let Some(section) = self.section_of_chart() =>
            {
                vec!["loki", section]
            }
            _ => own.collect(),
        }
    }

    /// Returns an entry beside which the outermost section of a setting can stand.
    fn anchor(&self, sections: &[&str]) -> Option<&Entry> {
        let entries = || self.document.entries.iter();
        let is_mark = |own: &&Entry| {
            let mut marks = self
                .system
                .marks
                .iter()
                .map(|mark| mark.trim_matches(['~', ':', ' ', '{']));
            // A product's name is also that of a service.
            let is_product = self.system.name.to_lowercase().contains(&own.name);
            let is_outer = sections
                .first()
                .is_some_and(|first| own.path.split('.').next() == Some(first));
            is_outer || !is_product && marks.any(|mark| mark == own.name)
        };
        let read = self.found.iter().filter(|own| own.is_understood());
        let read = read.filter_map(|own| self.document.entries.get(own.entry?));
        let is_beside = |own: &&Entry| sections.is_empty() || own.parent().is_empty();
        let has_flags = !["Consul", "Nomad", "Cassandra", "Quickwit"]
            .iter()
            .any(|own| self.system.name.starts_with(own));
        let all = read.filter(is_beside).chain(entries().filter(is_mark));
        let all =
            all.filter(|own| has_flags || !matches!(own.form, Form::Flag | Form::Environment));
        let best = all.min_by_key(|own| (own.parent().len(), own.is_conditional))?;
        let is_instead = |own: &&Entry| {
            best.is_conditional
                && !own.is_conditional
                && own.parent() == best.parent()
                && own.form == best.form
        };
        entries().find(is_instead).or(Some(best))
    }

    /// Returns a setting in the vendor's usual syntax.
    fn without_anchor(&self, sections: &[&str], leaf: &str, name: Name, value: &str) -> Change {
        let has_code = self.document.entries.iter().any(|own| own.form.is_code());
        let form = match self
            .system
            .name
            .split([' ', ','])
            .next()
            .unwrap_or_default()
        {
            "Alertmanager" => return at_end(format!("--{}={value}", name.whole)),
            "Hazelcast" if has_code => {
                return at_end(format!("config.setProperty(\"{leaf}\", \"{value}\");"));
            }
            "Hazelcast" if self.document.code.contains("</") => Form::Xml,
            "Consul" | "Nomad" | "Akka" | "Lotus" => Form::Assigned,
            "Serf" => Form::Json,
            "Redis" => Form::Spaced,
            _ => Form::Yaml,
        };
        at_end(self.nested(form, sections, leaf, value, ""))
    }

    /// Returns a setting inside new sections, each line after `start`.
    fn nested(
        &self,
        form: Form,
        sections: &[&str],
        leaf: &str,
        value: &str,
        start: &str,
    ) -> String {
        let value = self.quoted(form, value);
        let is_dotted = self.system.name.starts_with("Akka") || self.system.name == "Hazelcast";
        let mut lines = vec![match form {
            Form::Assigned if self.system.name == "Hazelcast" => {
                return format!("{start}{leaf}={value}");
            }
            Form::Assigned if is_dotted => {
                return format!(
                    "{start}{} = {value}",
                    [sections, &[leaf]].concat().join(".")
                );
            }
            Form::Yaml if self.system.name.starts_with("Akka") => {
                return format!("{start}{}: {value}", [sections, &[leaf]].concat().join("."));
            }
            Form::Json => format!("\"{leaf}\": {value}"),
            Form::Xml => format!("<property name=\"{leaf}\">{value}</property>"),
            Form::Yaml => format!("{leaf}: {value}"),
            Form::Spaced => format!("{leaf} {value}"),
            _ => format!("{leaf} = {value}"),
        }];
        for section in sections.iter().rev() {
            let (opener, closer) = match form {
                Form::Json => (format!("\"{section}\": {{"), Some("}".to_owned())),
                Form::Xml => (format!("<{section}>"), Some(format!("</{section}>"))),
                Form::Yaml => (format!("{section}:"), None),
                _ => (format!("{section} {{"), Some("}".to_owned())),
            };
            let inner = lines.iter().map(|line| format!("  {line}"));
            lines = std::iter::once(opener).chain(inner).chain(closer).collect();
        }
        format!("{start}{}", lines.join(&format!("\n{start}")))
    }

    /// Returns the change that adds a flag before another one.
    fn flag(&self, lines: &[&str], anchor: &Entry, name: Name, value: &str) -> Change {
        let line = lines.get(anchor.line - 1).copied().unwrap_or_default();
        let at = name_in(line, anchor).unwrap_or_default();
        let lead = line[..at].trim_end_matches(['-', 'D']);
        let dashes = &line[lead.len()..at];
        let whole = match (self.system.name, name.leaf, self.profile()) {
            ("Akka, Pekko", ..) => format!("{}.{}", self.root(), name.whole),
            (_, "heartbeat_period" | "heartbeat_timeout", "mimir") => {
                format!("ingester.ring.{}", name.leaf)
            }
            (_, "heartbeat_period", _) => format!("ingester.{}", name.leaf),
            (_, "heartbeat_timeout", _) => format!("ring.{}", name.leaf),
            _ => name.whole.to_owned(),
        };
        let words = match anchor.form {
            Form::Environment => {
                let prefix = anchor.name.split('_').next().unwrap_or_default();
                vec![format!(
                    "{prefix}_{}={value}",
                    whole.replace(['.', '-'], "_").to_uppercase()
                )]
            }
            _ if dashes == "-D" => vec![format!("-D{whole}={value}")],
            _ if self.system.name.starts_with("Redis") => {
                vec![format!("{dashes}{whole}"), value.to_owned()]
            }
            _ => vec![format!("{dashes}{}={value}", whole.replace('_', "-"))],
        };
        let outer = lead.trim_end_matches(['"', '\'']);
        let quote = &lead[outer.len()..];
        let is_element = outer.trim() == "-";
        if is_element || outer.trim().is_empty() && quote.is_empty() {
            let continues = anchor.line > 1 && lines[anchor.line - 2].ends_with('\\');
            let new = if is_element {
                let element = |word: &String| {
                    if word.starts_with('-') || anchor.form == Form::Environment {
                        format!("{lead}{word}{quote}")
                    } else {
                        format!("{outer}\"{word}\"")
                    }
                };
                words.iter().map(element).collect::<Vec<_>>().join("\n")
            } else {
                format!(
                    "{lead}{}{}",
                    words.join(" "),
                    if continues { " \\" } else { "" }
                )
            };
            return above(anchor.line, new);
        }
        // In a list like `["--a", "b"]`, each word has its own quotes.
        let is_listed = outer.trim_end().ends_with(['[', ',']) || outer.trim().is_empty();
        let gap = if is_listed {
            format!("{quote}, {quote}")
        } else {
            " ".to_owned()
        };
        let (_, _, edit) = around(
            anchor.line,
            line,
            lead.len()..at + anchor.name.len(),
            [&(words.join(&gap) + &gap), ""],
        );
        (words.join(" "), Place::End, edit)
    }

    /// Returns the change that adds a setting to a program.
    fn statement(&self, lines: &[&str], name: Name, value: &str) -> Change {
        let (system, leaf) = (self.system.name, name.leaf);
        let value = periodic(name.key, value);
        let code: Vec<&str> = self.document.code.lines().collect();
        let find = |words: &[&str]| {
            code.iter()
                .position(|line| words.iter().any(|word| line.contains(word)))
        };
        // The variable that a line declares.
        let variable = |at: Option<usize>, usual: &'static str| {
            let head = at
                .and_then(|at| code[at].split_once([':', '=']))
                .map(|(head, _)| head);
            let head = head.and_then(|head| head.split(',').next()?.split_whitespace().next_back());
            head.unwrap_or(usual)
        };
        let below = |at: Option<usize>, text: String| match at {
            Some(at) => above(at + 2, format!("{}{text}", indentation(lines[at]))),
            None => at_end(text),
        };
        if leaf == "Join" {
            let list = variable(find(&["memberlist.Create("]), "list");
            return at_end(format!(
                "go func() {{ for range time.Tick({value}) {{ {list}.Join(peers) }} }}()"
            ));
        }
        if leaf.starts_with("With") {
            return at_end(format!("pubsub.{leaf}({value}),"));
        }
        if leaf == "profile" {
            let constructor = super::CONSTRUCTORS.iter().find(|(_, own)| *own == value);
            return above(
                1,
                format!(
                    "config := memberlist.{}()",
                    constructor.map_or("", |(name, _)| name)
                ),
            );
        }
        let read = self
            .found
            .iter()
            .filter(|own| own.is_understood() && !["profile", "Join"].contains(&own.name));
        let mut siblings = read.filter_map(|own| self.document.entries.get(own.entry?));
        // The fields of chitchat are in two structures.
        let is_apart = |own: &str| own == "gossip_interval";
        let sibling =
            siblings.find(|own| own.form == Form::Code && is_apart(&own.name) == is_apart(leaf));
        if let Some(sibling) = sibling.filter(|own| self.is_alone(own) || own.name.contains('.')) {
            let line = lines[sibling.line - 1];
            let (start, own) = (
                indentation(line),
                sibling.name.rsplit('.').next().unwrap_or_default(),
            );
            let prefix = &sibling.name[..sibling.name.len() - own.len()];
            let prefix = if own.starts_with("GossipSub") {
                format!("{prefix}GossipSub")
            } else {
                prefix.to_owned()
            };
            let is_field = line
                .trim_start()
                .strip_prefix(own)
                .is_some_and(|rest| rest.starts_with(':'));
            let new = if is_field {
                format!("{start}{leaf}: {value},")
            } else {
                format!(
                    "{start}{prefix}{leaf} = {value}{}",
                    if self.is_rust() { ";" } else { "" }
                )
            };
            return above(
                sibling.line + usize::from(!is_field && !line.ends_with('{')),
                new,
            );
        }
        // The first thing inside a builder or a literal.
        let inside = |openers: &[&'static str], text: &str| {
            let at = find(openers)?;
            let opener = openers.iter().find(|opener| code[at].contains(**opener))?;
            Some(if code[at].trim_end().ends_with(opener) {
                above(at + 2, format!("{}    {text}", indentation(lines[at])))
            } else {
                let start = lines[at].find(opener)?;
                around(at + 1, lines[at], start..start + opener.len(), ["", text])
            })
        };
        let (field, call) = (format!("{leaf}: {value},"), format!(".{leaf}({value})"));
        match system {
            "gossipsub (Rust)" => {
                inside(&["ConfigBuilder::default()"], &call).unwrap_or_else(|| at_end(call))
            }
            "gossipsub (JS)" => {
                inside(&["gossipsub({", "GossipSub({"], &field).unwrap_or_else(|| at_end(field))
            }
            "memberlist" | "gossipsub (Go)" => match find(&[
                "LANConfig()",
                "WANConfig()",
                "LocalConfig()",
                "DefaultGossipSubParams()",
            ]) {
                None if system != "memberlist" => {
                    at_end(format!("pubsub.GossipSub{leaf} = {value}"))
                }
                at => below(at, format!("{}.{leaf} = {value}", variable(at, "config"))),
            },
            _ => {
                let opener: &[&str] = if is_apart(leaf) {
                    &["ChitchatConfig {"]
                } else {
                    &["FailureDetectorConfig {", "HyparviewConfig {"]
                };
                inside(opener, &field).unwrap_or_else(|| {
                    let at = find(&["Config::"]).filter(|at| code[*at].trim_end().ends_with(';'));
                    below(at, format!("{}.{leaf} = {value};", variable(at, "config")))
                })
            }
        }
    }
}
