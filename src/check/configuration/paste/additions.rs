//! Writes a setting that the configuration does not have yet, beside one that it has and in the same syntax.

use super::{Amendment, Program, indentation, name_in};
use crate::check::configuration::Configuration;
use crate::check::configuration::names::{Name, before};
use crate::check::configuration::values::Notation;
use crate::check::document::{Entry, Form, HIDDEN};

impl Configuration {
    pub(super) fn addition(&self, lines: &[&str], name: Name, value: &str) -> Amendment {
        let vendor = self.system.vendor;
        let path = vendor.path(self, name);
        let form = vendor.form(self);
        let is_file = form != Form::Code;
        let filled = self.in_empty_section(lines, &path, value);
        let placed = filled.or_else(|| self.beside_anchor(lines, name, value));
        match form {
            _ if let Some(change) = placed.filter(|_| is_file) => change,
            Form::Code | Form::Call => Program::new(self, lines, name, value).statement(),
            Form::Flag => Amendment::at_end(format!("--{}={value}", name.whole)),
            _ => Amendment::at_end(self.nested(form, &path, value, "")),
        }
    }

    /// Returns the change that adds a setting to the deepest of its sections that is there, or else beside a setting of the system.
    fn beside_anchor(&self, lines: &[&str], name: Name, value: &str) -> Option<Amendment> {
        let path = self.system.vendor.path(self, name);
        let within = (1..path.len()).rev().find_map(|depth| {
            let outer = path[..depth].join(".");
            let mut entries = self.document.entries.iter();
            let is_plain = |it: &Entry| !it.form.is_code() && !it.is_conditional;
            // A chart fills a section from a value with another name.
            let is_filled = |it: &Entry| {
                it.parent()
                    .to_lowercase()
                    .ends_with(&format!("{outer}config"))
            };
            let is_child = |it: &Entry| before(it.parent(), &outer).is_some() || is_filled(it);
            let child = entries.find(|it| is_plain(it) && is_child(it));
            Some((depth, child?))
        });
        let (depth, anchor) =
            within.or_else(|| Some((0, self.anchor(&path[..path.len() - 1])?)))?;
        let line = lines.get(anchor.line - 1)?;
        let start = indentation(line);
        let at = name_in(line, anchor)?;
        let lead = line[..at].trim_end_matches(['"', '\'']);
        let nested = |form, start| self.nested(form, &path[depth..], value, start);
        Some(match anchor.form {
            Form::Flag | Form::Environment => self.flag(lines, anchor, name, value),
            form if form.is_code() => return None,
            Form::Xml => Amendment::above(anchor.line, nested(Form::Xml, start)),
            Form::Json if lead.trim().is_empty() => {
                Amendment::above(anchor.line, nested(Form::Json, start) + ",")
            }
            form if lead.is_empty() && depth == 0 => Amendment::at_end(nested(form, "")),
            form if lead.trim().is_empty() => Amendment::above(anchor.line, nested(form, start)),
            Form::Assigned | Form::Spaced if depth == 0 => return None,
            form => {
                let new = nested(if form == Form::Yaml { Form::Json } else { form }, "");
                let new = new.lines().map(str::trim).collect::<Vec<_>>().join(" ");
                let quoted = lead.len()..at + anchor.name.len() + at - lead.len();
                let change =
                    Amendment::around(anchor.line, line, quoted, [&format!("{new}, "), ""]);
                if self.is_shown(&anchor.name) {
                    change
                } else {
                    change.hiding(&anchor.name, HIDDEN)
                }
            }
        })
    }

    /// Returns the change that fills a section of YAML that is written as `{}`. A second one of that name would be refused or lost.
    fn in_empty_section(&self, lines: &[&str], path: &[&str], value: &str) -> Option<Amendment> {
        (0..path.len() - 1).rev().find_map(|depth| {
            let outer = path[..=depth].join(".");
            let empty = format!("{}: {{}}", path[depth]);
            let section = self.document.entries.iter().find(|it| it.path == outer)?;
            let old = lines.get(section.line - 1)?;
            let new = self.nested(Form::Yaml, &path[depth..], value, indentation(old));
            (old.trim() == empty).then(|| Amendment::instead(section.line, old, new))
        })
    }

    /// Returns an entry beside which the outermost section of a setting can stand.
    fn anchor(&self, sections: &[&str]) -> Option<&Entry> {
        let entries = || self.document.entries.iter();
        let info = &self.system.info;
        let is_mark = |entry: &&Entry| {
            let mut marks = info.marks.split(", ");
            let is_mark = marks.any(|it| it.trim_matches(['~', '=', ':', ' ', '{']) == entry.name);
            let is_outer = entry.path.split('.').next() == sections.first().copied();
            let is_outer = is_outer
                || entry.is_section && info.outermost.split_whitespace().any(|it| it == entry.name);
            // A product's name is also that of a service.
            is_outer || is_mark && !info.is_called(&entry.name)
        };
        let found = self.found.iter().filter(|it| it.is_understood());
        let set = found.filter_map(|it| self.entry_of(it));
        let beside = set.filter(|it| sections.is_empty() || it.parent().is_empty());
        let is_flag = |it: &Entry| matches!(it.form, Form::Flag | Form::Environment);
        let all = beside.chain(entries().filter(is_mark));
        let usable = all.filter(|it| !info.lacks_flags || !is_flag(it));
        let best = usable.min_by_key(|it| (it.parent().len(), it.is_conditional))?;
        let mut siblings =
            entries().filter(|it| it.parent() == best.parent() && it.form == best.form);
        let certain = siblings.find(|it| best.is_conditional && !it.is_conditional);
        certain.or(Some(best))
    }

    /// Returns a setting inside its new sections, each line after `start`.
    fn nested(&self, form: Form, path: &[&str], bare: &str, start: &str) -> String {
        let (leaf, sections) = path.split_last().expect("BUG: a path has a name");
        let value = self.quoted(form, bare);
        let path = path.join(".");
        let is_hocon = self.system.info.notation == Notation::Hocon;
        let mut lines = vec![match form {
            // Such a name is a property of Java, which has no sections.
            Form::Assigned if leaf.contains('.') => return format!("{start}{leaf}={bare}"),
            Form::Assigned if is_hocon => return format!("{start}{path} = {value}"),
            Form::Yaml if is_hocon => return format!("{start}{path}: {value}"),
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
    fn flag(&self, lines: &[&str], anchor: &Entry, name: Name, value: &str) -> Amendment {
        let line = lines.get(anchor.line - 1).copied().unwrap_or_default();
        let at = name_in(line, anchor).unwrap_or_default();
        let lead = line[..at].trim_end_matches(['-', 'D']);
        let dashes = &line[lead.len()..at];
        let whole = self.system.vendor.flag(self, name);
        let prefix = anchor.name.split('_').next().unwrap_or_default();
        let variable = whole.replace(['.', '-'], "_").to_uppercase();
        let words = match self.system.info.form {
            _ if anchor.form == Form::Environment => vec![format!("{prefix}_{variable}={value}")],
            _ if dashes == "-D" => vec![format!("-D{whole}={value}")],
            Form::Spaced => vec![format!("{dashes}{whole}"), value.to_owned()],
            _ => vec![format!("{dashes}{}={value}", whole.replace('_', "-"))],
        };
        let outer = lead.trim_end_matches(['"', '\'']);
        let quote = &lead[outer.len()..];
        if outer.trim() == "-" {
            let mut elements = vec![format!("{lead}{}{quote}", words[0])];
            elements.extend(words.get(1).map(|value| format!("{outer}\"{value}\"")));
            return Amendment::above(anchor.line, elements.join("\n"));
        }
        if lead.trim().is_empty() {
            let continues = anchor.line > 1 && lines[anchor.line - 2].ends_with('\\');
            let end = if continues { " \\" } else { "" };
            return Amendment::above(anchor.line, format!("{lead}{}{end}", words.join(" ")));
        }
        // In a list like `["--a", "b"]`, each word has its own quotes.
        let is_listed = outer.trim_end().ends_with(['[', ',']) || outer.trim().is_empty();
        let comma = format!("{quote}, {quote}");
        let gap = if is_listed { &comma } else { " " };
        let part = lead.len()..at + anchor.name.len();
        let new = words.join(gap) + gap;
        let mut change = Amendment::around(anchor.line, line, part, [&new, ""]);
        change.shown = words.join(" ");
        change.place = super::Destination::End;
        change
    }
}
