//! Finds the keys and values in a configuration, whatever its syntax.
//!
//! Whole files go through the parser of their language. Code, HOCON, directives, shell scripts and fragments go through a tolerant reader
//! of [statements]. Texts inside a file, such as a command or a file in a ConfigMap, are read in the same way. Reading takes linear time.

use std::collections::{BTreeMap, BTreeSet};

mod comments;
mod handover;
mod helper;
mod keys;
mod programs;
mod statements;
mod templates;
mod tokens;
mod trees;
mod words;
mod yaml;

pub(crate) use handover::{Handover, OtherCode, Unclear};
pub(crate) use keys::{HIDDEN, without_values};
pub(crate) use programs::{Call, options, written_names};
pub(crate) use words::{is_of_name, is_variable_name};

/// The most settings in a configuration, counting those that YAML's aliases repeat. Large Helm charts have a few thousand.
pub(crate) const ENTRIES_MAX: usize = 50_000;
/// The most bytes that are kept of a path, a name or a value.
const KEPT_MAX: usize = 200;
/// The deepest nesting for the parsers that recurse. Deeper files go through the tolerant reader.
const DEPTH_MAX: usize = 16;
/// The most files inside each other.
const EMBEDDED_MAX: usize = 3;

/// Keys that the values of a Helm chart have, and the files of the systems do not.
const OF_CHARTS: &str = "repository replicas replicaCount nameOverride fullnameOverride podAnnotations nodeSelector tolerations \
    serviceAccount resources extraArgs extraEnv extraEnvVars extraConfig structuredConfig deploymentMode";

/// A setting or a section as it is written.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Entry {
    /// Its name after those of its sections, separated by dots.
    pub(crate) path: String,
    pub(crate) name: String,
    /// Its value without quotes; empty for a section.
    pub(crate) value: String,
    /// The line of its name, from 1.
    pub(crate) line: usize,
    /// The line of its value, which in a program can be that of a constant.
    pub(crate) value_line: usize,
    pub(crate) form: Form,
    pub(crate) is_section: bool,
    /// Whether it stands under an `if` of a program or a template.
    pub(crate) is_conditional: bool,
    /// Whether it stands inside the value of another setting.
    pub(crate) is_embedded: bool,
}

/// The way in which a setting is written.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Form {
    /// `name: value`
    #[default]
    Yaml,
    /// `"name": value`
    Json,
    /// `name = value` in HCL, HOCON, TOML or a properties file.
    Assigned,
    /// `<property name="name">value</property>`
    Xml,
    /// `name value`
    Spaced,
    /// `--name=value`
    Flag,
    /// `NAME=value`
    Environment,
    /// An assignment or a field in a program.
    Code,
    /// `name(value)`
    Call,
    /// The definition of a constant in a program.
    Constant,
}

impl Form {
    pub(crate) fn is_code(self) -> bool {
        matches!(self, Self::Code | Self::Call | Self::Constant)
    }
}

impl Entry {
    /// Returns a setting on one line, inside the section with that path.
    pub(crate) fn new(section: &str, name: &str, value: &str, line: usize, form: Form) -> Self {
        let name = tail(name);
        let path = match tail(section) {
            "" => name.to_owned(),
            section => format!("{section}.{name}"),
        };
        let value = match value.trim() {
            short if short.len() <= KEPT_MAX => short.to_owned(),
            long => format!("{}…", &long[..long.floor_char_boundary(KEPT_MAX)]),
        };
        Self {
            path,
            name: name.to_owned(),
            value,
            line,
            value_line: line,
            form,
            is_section: false,
            is_conditional: false,
            is_embedded: false,
        }
    }

    fn with_value_in(self, value_line: usize) -> Self {
        Self { value_line, ..self }
    }

    fn section(outer: &str, name: &str, line: usize, form: Form) -> Self {
        Self {
            is_section: true,
            ..Self::new(outer, name, "", line, form)
        }
    }

    /// Returns whether it is a flag or a variable, whose name is spelt in another way than that of a key.
    pub(crate) fn is_loose(&self) -> bool {
        matches!(self.form, Form::Flag | Form::Environment) || is_variable_name(&self.name)
    }

    /// Returns its path after a `section`, which ends with a dot.
    pub(crate) fn after(&self, section: &str) -> Option<&str> {
        let mut starts = self.path.match_indices(section).map(|(at, _)| at);
        let at = starts.find(|at| *at == 0 || self.path[..*at].ends_with('.'))?;
        Some(&self.path[at + section.len()..])
    }

    pub(crate) fn is_empty(&self) -> bool {
        ["", "~", "null"].contains(&&*self.value)
    }

    /// Returns the path of the section that it stands in.
    pub(crate) fn parent(&self) -> &str {
        let outer = self.path.strip_suffix(&self.name).unwrap_or_default();
        outer.strip_suffix('.').unwrap_or(outer)
    }
}

/// Returns the end of a path that is kept.
fn tail(path: &str) -> &str {
    &path[path.ceil_char_boundary(path.len().saturating_sub(KEPT_MAX))..]
}

/// A configuration, taken apart.
#[derive(Debug, Default)]
pub(crate) struct Document {
    pub(crate) text: String,
    /// The text without its comments, line by line.
    pub(crate) code: String,
    pub(crate) entries: Vec<Entry>,
    pub(crate) comments: BTreeMap<usize, Vec<String>>,
    pub(crate) is_chart: bool,
    /// Whether it is a Compose file or a manifest of Kubernetes.
    pub(crate) is_deployment: bool,
    pub(crate) is_code: bool,
    /// Whether the parser of a language has accepted it.
    pub(crate) is_parsed: bool,
    /// The names that are certainly no piece of a value.
    keys: BTreeSet<String>,
    /// The lines of the code without the content of their strings, as far as it is certain where these end.
    unquoted: Vec<String>,
    /// The entries that were made or copied so far.
    work: usize,
}

/// The place of a text in the configuration.
#[derive(Clone, Copy)]
struct Origin {
    /// Its first and its last line. A text with escapes has more lines than it takes.
    first: usize,
    last: usize,
    /// The number of files around it.
    depth: usize,
}

impl Origin {
    const WHOLE: Self = Self {
        first: 1,
        last: usize::MAX,
        depth: 0,
    };

    /// Returns the line in the configuration for one of the text, both from 1.
    fn line(self, inner: usize) -> usize {
        (self.first + inner.saturating_sub(1)).min(self.last.max(self.first))
    }

    /// Returns the place of a text in these of its lines.
    fn inner(self, first: usize, last: usize) -> Self {
        Self {
            first: self.line(first),
            last: self.line(last),
            depth: self.depth + 1,
        }
    }
}

impl Document {
    /// Takes a text apart; `None` if it has more than [`ENTRIES_MAX`] settings. `read_idioms` can add entries.
    pub(crate) fn read(text: &str, read_idioms: impl Fn(&mut Self)) -> Option<Self> {
        let text = text.trim_start_matches('\u{feff}').replace("\r\n", "\n");
        // Pages and chats put other spaces and quotes into what is copied from them.
        let text = text.replace('\r', "\n").replace('\u{a0}', " ");
        let text = text.replace(['“', '”'], "\"");
        let mut document = Self::default();
        let filled = document.fill_templates(&text);
        document.is_parsed = document.parse(&filled.text, Origin::WHOLE);
        if !document.is_parsed {
            // Two braces are no template in a program.
            let is_code = programs::is_code(&filled.text);
            let text = if is_code { &text } else { &filled.text };
            document.statements(text, Origin::WHOLE, is_code);
            document.is_code = is_code;
        }
        document.code = document.without_known_comments(&text);
        document.find_keys();
        read_idioms(&mut document);
        if document.is_full() {
            return None;
        }
        for entry in &mut document.entries {
            entry.is_conditional |= filled.conditional.contains(&entry.line);
        }
        document.pair_variables();
        document.resolve_constants();
        // A system's own file may have sections of these names too, in another language.
        document.is_deployment = document.entries.iter().any(|it| {
            it.path == "apiVersion"
                || it.form == Form::Yaml && ["kind", "services"].contains(&&*it.path)
        });
        document.is_chart = document.has_values_of_chart();
        document.text = text;
        Some(document)
    }

    fn has_values_of_chart(&self) -> bool {
        let keys = || self.entries.iter().filter(|it| it.form == Form::Yaml);
        let is_deployment = keys().any(|it| ["apiVersion", "services"].contains(&&*it.path));
        let is_release =
            |path: &str| path.starts_with("spec.values.") || path.contains(".helm.values");
        let is_of_charts = |it: &Entry| OF_CHARTS.split(' ').any(|name| name == it.name);
        keys().any(|it| !is_deployment && is_of_charts(it) || is_release(&it.path))
    }

    /// Reads a text with the parser of its language; returns whether there is one that accepts it.
    fn parse(&mut self, text: &str, origin: Origin) -> bool {
        type Parser = fn(&mut Document, &str, Origin) -> Option<()>;
        let parsers: [Parser; 4] = [Self::xml, Self::yaml, Self::toml, Self::hcl];
        let before = self.entries.len();
        parsers.into_iter().any(|parser| {
            let is_read = parser(self, text, origin).is_some();
            if !is_read {
                self.entries.truncate(before);
            }
            is_read
        })
    }

    /// Reads the settings inside a value: a command, or a whole file.
    fn embedded(&mut self, text: &str, origin: Origin) {
        let is_file = text.trim().contains('\n') || text.starts_with('{');
        let first = text.split(' ').next().unwrap_or_default();
        let is_setting = text.contains(' ') && first.contains(['-', '.', '_']);
        let has_any = is_setting || text.contains(['=', '{']) || text.contains(" -");
        if origin.depth > EMBEDDED_MAX || !is_file && !has_any {
            return;
        }
        let first = self.entries.len();
        if !is_file || !self.parse(text, origin) {
            self.statements(text, origin, false);
        }
        for entry in &mut self.entries[first..] {
            entry.is_embedded = true;
        }
    }

    pub(crate) fn add(&mut self, entry: Entry) {
        self.work += 1;
        if !self.is_full() {
            self.entries.push(entry);
        }
    }

    /// Forgets some settings, and the lines that have no other. Returns the first line of one.
    pub(crate) fn forget(&mut self, is_ignored: impl Fn(&Entry) -> bool) -> Option<usize> {
        let ignored = self
            .entries
            .extract_if(.., |it| !it.is_section && is_ignored(it));
        let mut lines = BTreeSet::from_iter(ignored.map(|it| it.line));
        let first = *lines.first()?;
        for entry in self.entries.iter().filter(|it| !it.is_section) {
            lines.remove(&entry.line);
        }
        let all = (1..).zip(self.code.split_inclusive('\n'));
        let kept = all.map(|(line, text)| if lines.contains(&line) { "\n" } else { text });
        self.code = kept.collect();
        Some(first)
    }

    fn is_full(&self) -> bool {
        self.work > ENTRIES_MAX
    }

    /// Joins `name: A` and `value: b` to one setting, as Kubernetes writes environment variables.
    fn pair_variables(&mut self) {
        self.entries.dedup_by(|value, name| {
            let is_pair = name.name == "name" && value.name == "value";
            let is_pair = is_pair && name.parent() == value.parent();
            if is_pair {
                *name = Entry::new("", &name.value, &value.value, name.line, Form::Environment);
                name.value_line = value.value_line;
                name.is_conditional = value.is_conditional;
            }
            is_pair
        });
    }
}
