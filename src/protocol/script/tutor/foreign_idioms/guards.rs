//! The guards of the safe rows: whether a replacement keeps the meaning in one place, and what to watch for if that is not certain.

use std::ops::Range;

use super::conditions::holds;
use super::matcher::Match;
use super::replacement::Purpose;
use super::structure::{
    begins_line, function_around, function_keyword, function_named, indented_block, is_python,
    line_start, mentions, parameters, parts, rest_of_statement, unmatched_token, value_before,
    with_callees,
};
use super::table::INDENTED_BLOCK;
use super::types::{Type, type_before, type_of, types_around};
use crate::protocol::script::tokens::{Token, Tokens};
use crate::protocol::script::tutor::lost_changes::{
    declares, enclosing_bracket, is_changed, is_field, sets_field,
};

/// The functions that change nothing, and whose results depend only on their arguments.
const PURE_FUNCTIONS: [&str; 14] = [
    "len",
    "get",
    "has",
    "includes",
    "contains",
    "is_empty",
    "startsWith",
    "starts_with",
    "now",
    "int",
    "parseInt",
    "parse_int",
    "min",
    "max",
];
/// The functions whose result is `()`.
const SILENT_FUNCTIONS: [&str; 10] = [
    "print", "log", "send", "wake", "push", "append", "add", "sort", "clear", "mixin",
];

impl Match<'_> {
    /// Returns whether the replacement keeps the meaning in this place.
    pub(super) fn is_safe(&self) -> bool {
        self.row.is_safe && self.caution().is_none() && self.doubt().is_none()
    }

    /// Returns what to watch for, if the row is safe but something is not certain in this place. Its code is in ‹ ›.
    pub(super) fn doubt(&self) -> Option<String> {
        if !self.row.is_safe {
            return None;
        }
        let of_guard = self
            .row
            .guards
            .iter()
            .find_map(|guard| self.doubt_of(guard));
        let lacks_body =
            self.row.replacement.ends_with(INDENTED_BLOCK) && self.indented_body().is_none();
        of_guard
            .or_else(|| {
                lacks_body.then(|| "but first indent the body, on lines of its own".to_owned())
            })
            .or_else(|| {
                Some(format!(
                    "the script also uses ‹{}› as a name",
                    self.word_that_is_a_name()?
                ))
            })
            .or_else(|| {
                Some(format!(
                    "first give your function ‹{}› another name",
                    self.function_in_replacement()?
                ))
            })
            .or_else(|| {
                let token = unmatched_token(self.tokens)?;
                let sign = token.text.trim_start_matches('#').chars().next()?;
                Some(format!(
                    "the ‹{sign}› in line {} has no partner, or a ‹//› hides it, which begins a comment here; divide with ‹/›",
                    token.place.line
                ))
            })
    }

    /// Returns what to watch for if a guard like `list($v)` fails in this place.
    fn doubt_of(&self, guard: &str) -> Option<String> {
        let (name, placeholder) = guard
            .trim_end_matches(')')
            .split_once('(')
            .unwrap_or((guard, ""));
        if name == "heading" {
            return self.difference_in_function();
        }

        let range = self.capture(placeholder).unwrap_or_default();
        let (is_met, doubt) = self
            .check_capture(name, range)
            .unwrap_or_else(|| self.check_whole_match(name));
        (!is_met).then(|| doubt.replace('@', placeholder))
    }

    /// Checks a guard about the captured tokens in `range`; `None` for any other guard. Returns whether the guard holds, and what to watch
    /// for otherwise. In that text, `@` stands for the placeholder.
    fn check_capture(&self, guard: &str, range: Range<usize>) -> Option<(bool, &'static str)> {
        let tokens = self.tokens;
        let has_type = |wanted| type_of(tokens, range.clone()) == Some(wanted);
        Some(match guard {
            "single" => (
                type_of(tokens, range).is_some_and(|it| it != Type::List),
                "this is right only if ‹@› is no list",
            ),
            "list" => (
                has_type(Type::List),
                "this is right only if ‹@› is a list; a map needs ‹.keys()› after it",
            ),
            "map" => (has_type(Type::Map), "this is right only if ‹@› is a map"),
            "number" => (
                has_type(Type::Number),
                "this is right only if ‹@› is a number",
            ),
            "test" => (
                has_type(Type::Truth),
                "‹@› has to be true or false, because any other value counts as false",
            ),
            "pure" => (
                is_pure(tokens, range),
                "‹@› must change nothing, and give the same result each time",
            ),
            "steady" => (
                self.is_steady(range),
                "the loop does not notice if ‹@› changes",
            ),
            "walked" if has_type(Type::Text) => (
                false,
                "the items of a string are letters, which are no strings",
            ),
            "walked" => (
                range.clone().any(|it| tokens.text(it) == "(") || self.is_steady(range),
                "the loop goes through a copy of ‹@›, and does not notice a change",
            ),
            "kept" => (
                !self.is_replaced(tokens.source_text(range)),
                "the loop then reads the new ‹@›, so go through a copy",
            ),
            "fresh" => (
                self.is_fresh(range.start),
                "the loop gets a ‹@› of its own, and the other keeps its value",
            ),
            "constant" => (
                mentions(tokens, 0..tokens.all.len(), tokens.text(range.start))
                    .all(|it| it == range.start || !is_changed(tokens, it)),
                "a constant cannot change, so keep anything else in ‹this›",
            ),
            "built_in" => (
                function_named(tokens, tokens.text(range.start)).is_none(),
                "the script has its own ‹@›",
            ),
            _ => return None,
        })
    }

    /// Checks a guard about the match as a whole. Returns whether the guard holds, and what to watch for otherwise.
    fn check_whole_match(&self, guard: &str) -> (bool, &'static str) {
        let tokens = self.tokens;
        match guard {
            "method" => (
                self.has_extra_arguments(0) && self.calls_user_of_this(),
                "check its arguments too",
            ),
            "receiver" => (self.has_extra_arguments(1), "check its arguments too"),
            "callback" => (
                self.is_simple_callback(),
                "a test has to be true or false, and a block gives its last value",
            ),
            "closure" => (
                tokens.text(self.end + 1) == "|",
                "a test has to be true or false",
            ),
            "comment" => (
                begins_line(tokens, self.start)
                    || tokens.rest_of_line(self.start - 1).starts_with([' ', '\t']),
                "a name cannot have a ‹#›",
            ),
            "implicit" => (
                function_keyword(tokens, self.start) != "function",
                "a variable that other functions need belongs into ‹this›",
            ),
            "item" => (self.appends_one_item(), "keep it only if you mean that"),
            "javascript" => (
                function_keyword(tokens, self.start) == "function",
                "for a set of Python write a list in ‹[ ]›",
            ),
            "keys" => (
                self.has_fixed_keys(),
                "a bare key is then a string; for the value of a variable as a key, set ‹map[key] = …;› afterwards",
            ),
            "operands" => (
                self.has_simple_operands(),
                "check where each part begins and ends",
            ),
            "plain" => (
                self.compares_plain_value(),
                "lists and maps are then compared by their contents",
            ),
            "printable" => (
                self.has_plain_arguments(),
                "there are no formats or options",
            ),
            // Rhai's optimizer drops `&& true`, and with it the error about the other side.
            "unfolded" => (
                !matches!(tokens.text(self.end), "True" | "False" | "true" | "false"),
                "both sides have to be true or false",
            ),
            "unspelled" => (
                tokens.text_before(self.start) != "+"
                    && tokens.text(self.end) != "+"
                    && !tokens.is_brace_in_text(self.start.wrapping_sub(1)),
                "in a string it is spelled as nothing at all",
            ),
            "text" => (
                self.is_simple_text(),
                "check its escapes; a single letter in single quotes is no string",
            ),
            "spelled" => (
                self.has_same_spelling(),
                "only strings and whole numbers are spelled as in Python, and there are no formats",
            ),
            _ => unreachable!("BUG: the table has an unknown guard"),
        }
    }

    /// Returns a word of the pattern to which the script gives a meaning of its own, as with `let self = this;`.
    fn word_that_is_a_name(&self) -> Option<&'static str> {
        let tokens = self.tokens;
        let pattern = &self.row.pattern;
        let is_method = |element: &&str| pattern.windows(2).any(|pair| pair == [".", element]);
        let mut words = self
            .captures
            .iter()
            .filter(|(element, _)| element.starts_with(char::is_alphabetic));
        words.find_map(|(element, range)| {
            let word = element
                .split('¦')
                .find(|word| *word == tokens.text(range.start))?;
            let is_taken = if is_method(element) {
                sets_field(tokens, word) || function_named(tokens, word).is_some()
            } else {
                tokens.all[range.start].is_name() && word != "this" && declares(tokens, word)
            };
            is_taken.then_some(word)
        })
    }

    /// Returns a word of the replacement that is also a function of the script. Rhai would call that, even as a method of a list.
    fn function_in_replacement(&self) -> Option<&'static str> {
        let mut words = self
            .row
            .replacement
            .split(|c: char| !c.is_alphanumeric() && !matches!(c, '_' | '$'));
        words.find(|word| {
            word.starts_with(char::is_alphabetic) && function_named(self.tokens, word).is_some()
        })
    }

    /// Returns the statements of the loop or the function whose heading this is.
    pub(super) fn body(&self) -> Range<usize> {
        let tokens = self.tokens;
        if self.row.replacement.ends_with(INDENTED_BLOCK) {
            return indented_block(tokens, self.start, self.end);
        }
        let start = self.end - usize::from(tokens.text_before(self.end) == "{");
        self.capture("$d")
            .unwrap_or_else(|| start..tokens.statement_end(start).min(tokens.all.len()))
    }

    /// Returns the statements after this heading of Python, if it has any, and they end with a line.
    pub(super) fn indented_body(&self) -> Option<Range<usize>> {
        Some(self.body()).filter(|it| !it.is_empty() && begins_line(self.tokens, it.end))
    }

    /// Returns how this function would mean something else as one of Rhai. Its single lines get [notes](super::notes).
    fn difference_in_function(&self) -> Option<String> {
        let tokens = self.tokens;
        // Under `fn`, such a variable would get its `let`.
        let global = || {
            let is_global = |it: &usize| {
                tokens.text(it + 1) == "="
                    && tokens.all[*it].is_name()
                    && holds("statement", tokens, *it, *it)
                    && holds("new", tokens, *it, it + 1)
            };
            let index = self
                .body()
                .find(is_global)
                .filter(|_| tokens.text(self.start) == "function")?;
            Some((index, "there are no global variables here"))
        };
        let returned = || {
            Some((
                self.unintended_result()?,
                "a function returns the value of its last statement here",
            ))
        };

        let taken = || {
            let call = [".", self.captured_text("$a")?, "("];
            let index = tokens
                .find_all(&call)
                .find(|it| !matches!(tokens.text_before(*it), "this" | "self"))?;
            Some((
                index,
                "that method would call this function here, so give the function another name",
            ))
        };

        let (index, remark) = global().or_else(returned).or_else(taken)?;
        Some(format!(
            "but check line {} first: {remark}",
            tokens.all[index].place.line
        ))
    }

    /// Returns the last statement of this function, if that has a value without `return`, and some code uses the function's result.
    fn unintended_result(&self) -> Option<usize> {
        let tokens = self.tokens;
        let name = self.captured_text("$a")?;
        let last = self
            .body()
            .rfind(|it| !matches!(tokens.text(*it), ";" | "}" | "#"))?;
        let start = (self.end..=last).rfind(|it| {
            tokens.all[*it].depth <= tokens.all[last].depth && holds("statement", tokens, *it, *it)
        })?;
        let is_silent = |it: usize| {
            matches!(tokens.text(it), "=" | "+=" | "-=" | "*=" | "++" | "--")
                || SILENT_FUNCTIONS.contains(&tokens.text(it))
        };
        let has_value = tokens.all[start].is_name()
            && tokens.text(start) != "pass"
            && !parts(tokens, start..last + 1).any(is_silent);

        let is_used = |call: usize| {
            let start = value_before(tokens, call + 1).map_or(call, |it| it.start);
            call != self.start + 1 && !holds("statement", tokens, start, start)
        };
        (has_value && tokens.find_all(&[name, "("]).any(is_used)).then_some(start)
    }

    /// Returns whether neither the body of this loop nor a function that it calls changes a variable or a field of some tokens.
    fn is_steady(&self, range: Range<usize>) -> bool {
        let tokens = self.tokens;
        let is_this = |index: usize| matches!(tokens.text(index), "this" | "self");
        let is_root = |it: &usize| {
            tokens.all[*it].is_name()
                && !is_this(*it)
                && (!is_field(tokens, *it) || is_this(it.wrapping_sub(2)))
        };
        let watched = Vec::from_iter(range.filter(is_root).map(|it| tokens.text(it)));
        let mut code = with_callees(tokens, self.body()).into_iter();
        !code.any(|it| watched.contains(&tokens.text(it)) && is_changed(tokens, it))
    }

    /// Returns whether the body of this loop, or a function that it calls, assigns to a value like `a.b[1]`, or to what has it.
    fn is_replaced(&self, value: &str) -> bool {
        let tokens = self.tokens;
        let signs = with_callees(tokens, self.body())
            .into_iter()
            .filter(|it| tokens.text(*it) == "=");
        let mut rests = signs
            .filter_map(|sign| value.strip_prefix(tokens.source_text(value_before(tokens, sign)?)));
        rests.any(|rest| rest.is_empty() || rest.starts_with(['.', '[']))
    }

    /// Returns whether the variable of this loop hides no other. Python would change that one.
    fn is_fresh(&self, index: usize) -> bool {
        let tokens = self.tokens;
        let name = self.tokens.text(index);
        let function = function_around(tokens, index);
        let is_outer = |it: usize| {
            let is_outer_loop = tokens.text_before(it) == "for"
                && indented_block(tokens, it - 1, it).contains(&index);
            tokens.text(it + 1) == "=" || is_outer_loop
        };
        !parameters(tokens, function.start).contains(&name)
            && !mentions(tokens, function.start..self.start, name).any(is_outer)
            && tokens.top_level_names("const").all(|it| it.text != name)
    }

    /// Returns whether this calls a function of the script with so many more arguments than it has parameters.
    fn has_extra_arguments(&self, extra: usize) -> bool {
        let tokens = self.tokens;
        let name = self.tokens.text(self.start);
        let count_after = |bracket: usize| {
            Some(
                self.items(bracket + 1..tokens.index_after_group(bracket)? - 1)
                    .len(),
            )
        };
        let definitions = Vec::from_iter(tokens.find_all(&["fn", name, "("]));
        matches!(definitions[..], [keyword] if count_after(keyword + 2).map(|it| it + extra) == count_after(self.start + 1))
            && self.captured_text("$u") == Some(name)
    }

    fn calls_user_of_this(&self) -> bool {
        let function =
            function_named(self.tokens, self.tokens.text(self.start)).unwrap_or_default();
        with_callees(self.tokens, function)
            .into_iter()
            .any(|it| self.tokens.text(it) == "this")
    }

    /// Returns whether this arrow is the argument of `map` or of a test, and its body a fitting expression.
    fn is_simple_callback(&self) -> bool {
        let tokens = self.tokens;
        let body = rest_of_statement(self.tokens, self.end);
        let is_fitting =
            match [3, 2, 1].map(|distance| tokens.text(self.start.wrapping_sub(distance))) {
                [".", "map", "("] => true,
                [".", "filter" | "some" | "every" | "find", "("] => {
                    type_of(tokens, body.clone()) == Some(Type::Truth)
                }
                _ => false,
            };
        is_fitting && tokens.text(body.end) == ")" && is_pure(tokens, body)
    }

    /// Returns whether this `append` can only mean `push`: in Python, or if a list gets something that is no list.
    fn appends_one_item(&self) -> bool {
        let tokens = self.tokens;
        let bracket = self.end;
        let item = tokens
            .index_after_group(bracket)
            .and_then(|end| type_of(tokens, bracket + 1..end - 1));
        is_python(tokens, self.start)
            || type_before(tokens, bracket - 2) == Some(Type::List)
                && item.is_some_and(|it| it != Type::List)
    }

    /// Returns whether the keys in these braces are no variables, as bare ones are in Python.
    fn has_fixed_keys(&self) -> bool {
        let tokens = self.tokens;
        let end = tokens.index_after_group(self.start).unwrap_or_default();
        let is_bare_key = |it: &usize| {
            tokens.all[*it].is_name() && is_field(tokens, *it) && tokens.text_before(*it) != "."
        };
        let keys = Vec::from_iter(parts(tokens, self.start + 1..end).filter(is_bare_key));
        let is_variable = |key: &usize| {
            let name = tokens.text(*key);
            matches!(name, "True" | "False" | "None")
                || mentions(tokens, 0..tokens.all.len(), name).next().is_some()
        };
        match function_keyword(tokens, self.start) {
            _ if keys.is_empty() || tokens.text(self.start) == "#{" => true,
            "function" => true,
            "def" => false,
            _ => !keys.iter().all(is_variable),
        }
    }

    /// Returns whether the parts of this conditional expression mean the same as the last statements of blocks.
    fn has_simple_operands(&self) -> bool {
        const TROUBLE: [&str; 14] = [
            "{", "++", "--", "delete", "del", "throw", "raise", "assert", "for", "while", "elif",
            "*=", "/=", "|",
        ];
        let tokens = self.tokens;
        let follows_closure = || {
            (line_start(tokens, self.start)..self.start)
                .any(|it| tokens.closure_body_start(it) == Some(self.start))
        };
        (tokens.text_before(self.start) != "|" || follows_closure())
            && !parts(tokens, self.start..self.end).any(|it| TROUBLE.contains(&tokens.text(it)))
    }

    /// Returns whether a side of this comparison is known to be neither a list nor a map.
    fn compares_plain_value(&self) -> bool {
        types_around(self.tokens, self.start)
            .into_iter()
            .flatten()
            .any(Type::is_plain)
    }

    /// Returns whether each argument of this `print` can stand in a `${ }`, and the first is no format.
    fn has_plain_arguments(&self) -> bool {
        let tokens = self.tokens;
        let arguments = self.capture("$l").unwrap_or_default();
        !tokens.text(arguments.start).contains('%')
            && !parts(tokens, arguments).any(|it| matches!(tokens.text(it), "{" | "=" | "*"))
    }

    /// Returns whether this text in single quotes has no escapes, and cannot be meant as a letter of Rhai.
    fn is_simple_text(&self) -> bool {
        let tokens = self.tokens;
        let is_longer = |index: usize| {
            tokens.text(index).starts_with('\'')
                && tokens.text(index).chars().count() != "'a'".len()
        };
        let touches_text = [self.start.wrapping_sub(1), self.end]
            .iter()
            .any(|it| tokens.all.get(*it).is_some_and(Token::is_quoted));
        !tokens.text(self.start).contains('\\')
            && !touches_text
            && (function_keyword(tokens, self.start) != "fn"
                || (0..tokens.all.len()).any(is_longer))
    }

    /// Returns whether this f-string gives the same text in backquotes. Where it is only printed, any spelling of a value will do.
    fn has_same_spelling(&self) -> bool {
        let old = self.tokens;
        let first = self.tokens.all[self.start];
        let (before, rest) = old.source().split_at(first.offset);
        let after = &rest[old.source_text(self.start..self.end).len()..];
        let text = self.fill(self.row.replacement, Purpose::Code);
        let source = format!("{before}{text}{after}");

        let tokens = Tokens::new(&source);
        let is_printed = enclosing_bracket(&tokens, self.start)
            .is_some_and(|it| tokens.text_before(it) == "print");
        let is_same = |brace: usize| {
            let code = brace + 1..tokens.index_after_group(brace).map_or(brace, |end| end - 1);
            let is_calculation = parts(&tokens, code.clone())
                .all(|it| !matches!(tokens.text(it), ":" | "!" | "=" | "," | "/" | "%" | "{"));
            is_calculation
                && (is_printed || matches!(type_of(&tokens, code), Some(Type::Text | Type::Number)))
        };
        let end = tokens.index_after_group(self.start).unwrap_or_default();
        let mut braces =
            (self.start..end).filter(|it| tokens.text(*it) == "{" && tokens.is_brace_in_text(*it));
        !text.contains("}}") && !text.contains("//") && braces.all(is_same)
    }
}

/// Returns whether an expression changes nothing, and means the same as the body of a closure.
fn is_pure(tokens: &Tokens<'_>, mut range: Range<usize>) -> bool {
    range.all(|index| {
        let token = tokens.all[index];
        let is_call = tokens.text(index + 1) == "(";
        // In a closure, the name of a function hides a variable.
        let is_function = || {
            token.is_name()
                && (is_call || !is_field(tokens, index))
                && function_named(tokens, token.text).is_some()
        };
        let is_word = matches!(token.text, "not" | "and" | "or");
        let has_effect = matches!(
            token.text,
            "=" | "+=" | "-=" | "*=" | "/=" | "++" | "--" | "delete" | "for"
        ) || token.text == "{" && !tokens.is_brace_in_text(index)
            || token.is_name() && is_call && !is_word && !PURE_FUNCTIONS.contains(&token.text);
        !has_effect && !is_function()
    })
}
