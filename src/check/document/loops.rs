//! Tells whether a program in Go repeats a call for as long as it runs. Any form that is not listed here may skip the call.

use super::lists::{self, Change, Effect};
use super::tokens::{Tokens, is_word};

/// The words that begin a block.
const KEYWORDS: &str = "for if else switch select func";
/// The words that leave a loop or end the program.
const EXITS: &str = "break goto return panic Exit Goexit Fatal Fatalf Fatalln";
/// The parts of the names of channels that announce a shutdown.
const OF_SHUTDOWN: [&str; 8] = [
    "done", "stop", "quit", "shutdown", "clos", "exit", "sigc", "sigs",
];
/// The words with which a loop waits for the clock, beside those of a ticker.
const PAUSES: &str = "Sleep After Reset NewTimer Wait";
/// The parts of names that speak of waiting or of a period.
const OF_TIMING: [&str; 10] = [
    "sleep", "tick", "timer", "every", "interval", "period", "schedul", "cron", "second", "minute",
];
/// The parts of the names of functions that call their argument until its first success, or only once.
const OF_ONE_SUCCESS: [&str; 4] = ["retry", "backoff", "afterfunc", "timeout"];
/// The functions of common libraries that call their argument again and again.
const SCHEDULERS: &str = "Until UntilWithContext JitterUntil Forever AddFunc";
/// The standard packages whose function `Join` joins texts or errors.
const STANDARD_PACKAGES: &str = "strings bytes path filepath errors";
/// The most tokens before a brace that are read as its head, the most blocks around a call, and the most calls.
const HEAD_MAX: usize = 200;
const DEPTH_MAX: usize = 16;
const CALLS_MAX: usize = 20;
/// The most variables that are followed from the arguments of a call.
const LISTS_MAX: usize = 10;

/// Returns the lines that call a method in each turn of a loop that only a shutdown ends.
pub(crate) fn plain_loops(code: &str, method: &str) -> Vec<usize> {
    let code = Tokens::of(code);
    repeated_calls(&code, method)
        .map(|(call, _)| code.get(call).line)
        .collect()
}

/// Returns whether all such loops are in functions that the text never names again, although it has a `main` or they are private.
pub(crate) fn are_plain_loops_uncalled(code: &str, method: &str) -> bool {
    let code = Tokens::of(code);
    let has_main = code
        .inside(0)
        .any(|at| code.is(at, "func") && code.is(at + 1, "main"));
    let is_uncalled = |(call, _): (usize, usize)| {
        let Some(&function) = blocks_around(&code, call).last() else {
            return false;
        };
        let start = keyword(&code, function).unwrap_or(function);
        let name = code.text(if code.is(start + 1, "(") {
            code.get(start + 1).next
        } else {
            start + 1
        });
        // A function that creates the node is the text's entry point.
        let is_entry = ["main", "init"].contains(&name)
            || code.inside(function).any(|at| code.is(at, "Create"));
        code.is(start, "func")
            && is_word(name)
            && !is_entry
            && (has_main || name.starts_with(char::is_lowercase))
            && code.inside(0).filter(|at| code.text(*at) == name).count() == 1
    };
    let mut loops = repeated_calls(&code, method).peekable();
    loops.peek().is_some() && loops.all(is_uncalled)
}

/// Returns whether a timer may repeat a call for as long as the program runs, in any form. A retry until the first success does not.
pub(crate) fn may_repeat(code: &str, method: &str) -> bool {
    let code = Tokens::of(code);
    let calls = code.inside(0).filter(|at| is_call(&code, *at, method));
    calls.take(CALLS_MAX).any(|call| {
        let mut places = std::iter::once(call).chain(callers(&code, call));
        places.any(|at| {
            is_in_timed_loop(&code, at)
                || is_scheduled(&code, at)
                || is_before_jump_back(&code, at)
                || answers_departure(&code, at)
                || is_in_timed_recursion(&code, at)
        })
    })
}

/// Returns the other mentions of the named function around a place.
fn callers(code: &Tokens<'_>, at: usize) -> Vec<usize> {
    // A function that creates the node makes a new one with each call.
    let keeps_node = |block: &usize| !code.inside(*block).any(|it| code.is(it, "Create"));
    let mut blocks = blocks_around(code, at).into_iter().take_while(keeps_node);
    let name = blocks.find_map(|it| function_name(code, it));
    name.map_or_else(Vec::new, |name| other_mentions(code, name))
}

/// Returns the other places of a function's name.
pub(super) fn other_mentions(code: &Tokens<'_>, name: usize) -> Vec<usize> {
    let mentions = code
        .inside(0)
        .filter(|it| *it != name && code.text(*it) == code.text(name));
    mentions.take(CALLS_MAX).collect()
}

/// Returns the place of the name of the function with that body, or of the variable that holds it.
pub(super) fn function_name(code: &Tokens<'_>, body: usize) -> Option<usize> {
    let start = keyword(code, body).filter(|at| code.is(*at, "func"))?;
    let name = if code.is(start - 1, "= :=") {
        start - 2
    } else if code.is(start + 1, "(") {
        code.get(start + 1).next
    } else {
        start + 1
    };
    (is_word(code.text(name)) && code.is(name + 1, "( = :=")).then_some(name)
}

/// Returns whether a place is in a loop that waits for the clock, and that only a shutdown or an error ends.
fn is_in_timed_loop(code: &Tokens<'_>, at: usize) -> bool {
    blocks_around(code, at).into_iter().any(|body| {
        let start = keyword(code, body).unwrap_or(body);
        let mut whole = start..code.get(body).next;
        runs_until_shutdown(code, body)
            && whole.any(|it| {
                code.is(it, PAUSES) || is_ticker(code.text(it)) || speaks_of_timing(code.text(it))
            })
            && !code.inside(body).any(|it| gives_up(code, it, body))
    })
}

/// Returns whether a block is the body of a loop whose head ends it at most at a shutdown.
fn runs_until_shutdown(code: &Tokens<'_>, body: usize) -> bool {
    let is_about_running =
        |word: &&str| names_shutdown(word) || word.to_lowercase().contains("running");
    match &head(code, body)[..] {
        _ if is_endless(code, body) => true,
        ["for", "true"] => true,
        // `for !done` usually waits for a success.
        ["for", "!", "done"] => false,
        ["for", rest @ ..] => {
            rest.windows(2).any(|it| it == [";", ";"])
                || rest.iter().any(is_about_running)
                || is_call_that_waits(rest)
        }
        _ => false,
    }
}

/// Returns whether the condition of a loop is one call that waits, like `sleep(ctx, d)` or `limiter.Wait(ctx) == nil`.
fn is_call_that_waits(condition: &[&str]) -> bool {
    let mut callee = condition.iter().take_while(|word| **word != "(");
    matches!(condition, [.., ")"] | [.., ")", "==", "nil"])
        && callee.any(|word| speaks_of_timing(word) || word.to_lowercase().contains("wait"))
}

fn speaks_of_timing(word: &str) -> bool {
    has_part(word, &OF_TIMING)
}

fn has_part(word: &str, parts: &[&str]) -> bool {
    let word = word.to_lowercase();
    parts.iter().any(|part| word.contains(part))
}

/// Returns whether a place stands between a label and a `goto` that always leads back to it.
fn is_before_jump_back(code: &Tokens<'_>, at: usize) -> bool {
    let Some(&block) = blocks_around(code, at).first() else {
        return false;
    };
    let is_plain_jump = |jump: &usize| code.is(*jump, "goto") && code.get(*jump).parent == block;
    let jump = (at..code.get(block).next).find(is_plain_jump);
    jump.is_some_and(|jump| {
        (block..at).any(|label| code.text(label) == code.text(jump + 1) && code.is(label + 1, ":"))
    })
}

/// Returns whether a place is in a function that waits for the clock and then always calls itself.
fn is_in_timed_recursion(code: &Tokens<'_>, at: usize) -> bool {
    blocks_around(code, at).into_iter().any(|body| {
        let Some(name) = function_name(code, body) else {
            return false;
        };
        let calls_itself = |it: usize| {
            code.text(it) == code.text(name)
                && code.is(it + 1, "(")
                && code.get(it).parent == body
                && it != at
        };

        code.inside(body).any(calls_itself)
            && code.inside(body).any(|it| code.is(it, PAUSES))
            && !code.inside(body).any(|it| gives_up(code, it, body))
    })
}

/// Returns whether a place runs whenever a member is lost, as the other side of a split is.
fn answers_departure(code: &Tokens<'_>, at: usize) -> bool {
    let mut names = blocks_around(code, at)
        .into_iter()
        .filter_map(|block| function_name(code, block));
    names.any(|name| code.is(name, "NotifyLeave"))
}

/// Returns whether a word ends a loop for another reason than a shutdown or an error, such as the first success.
fn gives_up(code: &Tokens<'_>, at: usize, body: usize) -> bool {
    if !code.is(at, EXITS) && !announces_shutdown(code, at) {
        return false;
    }

    let inner = blocks_around(code, at).into_iter().filter(|it| *it > body);
    let mut keywords = inner.filter_map(|it| keyword(code, it));
    let stays_in_loop = match code.text(at) {
        "break" if !has_label(code, at) => keywords.any(|it| code.is(it, "for switch select")),
        "return" => keywords.any(|it| code.is(it, "func")),
        _ => false,
    };
    let parent = code.get(at).parent;
    let condition = head(code, parent);
    let is_forced = condition.ends_with(&["!=", "nil"]) || condition.iter().any(names_shutdown);

    !(stays_in_loop || parent != body && is_forced || is_at_shutdown(code, at))
}

/// Returns whether a place is handed to a scheduler, or to a timer that is set again when it fires.
fn is_scheduled(code: &Tokens<'_>, at: usize) -> bool {
    let around = blocks_around(code, at);
    let is_this_function = |block: &usize| {
        function_name(code, *block).is_some_and(|name| code.text(name) == code.text(at))
    };
    let sets_timer_again = |timer: usize| {
        around.iter().any(is_this_function) || code.inside(timer).any(|it| code.is(it, "Reset"))
    };

    let mut brackets = brackets_around(code, at).filter(|it| code.is(*it, "("));
    brackets.any(|it| {
        code.is(it - 1, SCHEDULERS)
            || code.is(it - 1, "AfterFunc") && sets_timer_again(it)
            || is_callback_with_period(code, it, at)
    })
}

/// Returns whether a place is in a function that is handed to a call together with a period, like `every(time.Minute, func() { … })`.
fn is_callback_with_period(code: &Tokens<'_>, arguments: usize, at: usize) -> bool {
    let is_function = |block: &usize| {
        *block > arguments && keyword(code, *block).is_some_and(|it| code.is(it, "func"))
    };
    let callback = blocks_around(code, at).into_iter().rfind(is_function);
    let is_passed_by_name = code.get(at).parent == arguments && !code.is(at + 1, "(");
    if callback.is_none() && !is_passed_by_name {
        return false;
    }

    let line = code.get(arguments).line;
    let start = (0..arguments)
        .rev()
        .take_while(|it| code.get(*it).line == line)
        .last()
        .unwrap_or(arguments);
    let body = callback.map_or(0..0, |block| code.inside(block));
    let places = (start..code.get(arguments).next).filter(|it| !body.contains(it));
    let words = Vec::from_iter(places.take(HEAD_MAX).map(|it| code.text(it)));
    words.iter().any(|word| speaks_of_timing(word))
        && !words.iter().any(|word| has_part(word, &OF_ONE_SUCCESS))
}

/// Returns the places of the calls in plain loops, each with the body of its loop.
pub(super) fn repeated_calls(
    code: &Tokens<'_>,
    method: &str,
) -> impl Iterator<Item = (usize, usize)> {
    let calls = code
        .inside(0)
        .filter(move |at| is_call(code, *at, method))
        .take(CALLS_MAX);
    calls.filter_map(|call| Some((call, loop_of(code, call)?)))
}

/// Returns the place of a loop's one pause, if that is always equally long, and the loop waits for nothing else but a shutdown.
pub(super) fn only_pause(code: &Tokens<'_>, body: usize) -> Option<usize> {
    let mut pauses = code
        .inside(body)
        .filter(|at| code.is(*at, "Sleep After") && code.owner(*at) == Some("time"));
    let pause = pauses.next().filter(|_| pauses.next().is_none())?;

    let blocks = blocks_around(code, pause);
    let is_always = blocks
        .iter()
        .take_while(|it| **it != body)
        .all(|it| head(code, *it) == ["select"]);
    let waits_for_more = code.inside(body).any(|at| {
        let is_wait = code.is(at, "<") && code.is(at + 1, "-") && at + 4 != pause;
        let end_of_case = || code.onward(at).find(|it| code.is(*it, ":"));
        code.is(at, "default")
            || is_wait && !end_of_case().is_some_and(|it| is_at_shutdown(code, it))
    });
    let is_variable = |at: &usize| {
        code.text(*at).starts_with(char::is_alphabetic)
            && !code.is(at + 1, ".")
            && code.owner(*at) != Some("time")
    };
    let mut variables = code.inside(pause + 1).take(HEAD_MAX).filter(is_variable);
    let may_vary = variables.any(|name| {
        code.inside(body)
            .any(|at| at != name && code.text(at) == code.text(name))
    });

    let has_ticker = head(code, body).iter().any(|it| is_ticker(it));
    (is_always && !is_at_shutdown(code, pause) && !waits_for_more && !may_vary && !has_ticker)
        .then_some(pause)
}

/// Returns whether a call gets no address, or only that of the node itself.
fn calls_nobody(code: &Tokens<'_>, call: usize) -> bool {
    let words = code
        .inside(call + 1)
        .take(HEAD_MAX)
        .filter(|at| !code.is(*at, "{ } ,"));
    let addresses: String = words.map(|at| code.text(at)).collect();
    // A test may join one list through another.
    let list: String = (code.root(call)..call).map(|at| code.text(at)).collect();
    [
        "nil",
        "[]string",
        &format!("[]string{list}LocalNode().Address()"),
    ]
    .contains(&&*addresses)
}

/// Returns whether a place calls a method, and not a standard function of the same name.
fn is_call(code: &Tokens<'_>, at: usize, method: &str) -> bool {
    code.text(at) == method
        && code.is(at - 1, ".")
        && code.is(at + 1, "(")
        && !code.is(at - 2, STANDARD_PACKAGES)
}

/// Returns the body of the loop that repeats a call until a shutdown.
fn loop_of(code: &Tokens<'_>, call: usize) -> Option<usize> {
    let blocks = blocks_around(code, call);
    let is = |block: &&usize, word| keyword(code, **block).is_some_and(|at| code.is(at, word));
    let always_runs = |block: &&usize| {
        is_called_at_once(code, **block) || is_loop_over_seeds(code, **block, call)
    };
    let (wrappers, blocks) = blocks.split_at(blocks.iter().take_while(always_runs).count());
    // Between those blocks and the loop, there may only be the `select` that waits for the tick.
    let selects = blocks.iter().take_while(|it| is(it, "select")).count();
    let (body, outer) = blocks[selects..].split_first()?;

    let sets_pace =
        |word: &&str| is_ticker(word) || *word == "After" && only_pause(code, *body).is_some();
    let is_at_tick = selects == 0
        || selects == 1 && case_of(code, call).is_some_and(|case| case.iter().any(sets_pace));
    let is_repeated = is_at_tick
        && !calls_nobody(code, call)
        && is_unconditional(code, call)
        && !may_call_only_members(code, call, wrappers, *body)
        && !wrappers
            .iter()
            .any(|it| has_changing_seeds(code, *it, *body))
        && !loses_addresses(code, call, wrappers, *body)
        && is_endless(code, *body)
        && !code.inside(*body).any(|at| interrupts(code, at, call))
        && outer.iter().all(|it| is(&it, "func"))
        && !outer
            .last()
            .is_some_and(|function| is_cut_short(code, *function, *body));
    is_repeated.then_some(*body)
}

/// Returns whether a block is the body of a statement like `go func() { … }()`, with or without `go`.
fn is_called_at_once(code: &Tokens<'_>, block: usize) -> bool {
    let is_statement =
        |at: usize| code.is(at, "func") && (code.is(at - 1, "go :") || code.begins_statement(at));
    keyword(code, block).is_some_and(is_statement) && code.is(code.get(block).next, "(")
}

/// Returns whether a block is the body of a loop like `for _, seed := range seeds`, whose item a call gets.
fn is_loop_over_seeds(code: &Tokens<'_>, block: usize, call: usize) -> bool {
    let mut arguments = code.inside(call + 1).take(HEAD_MAX);
    let is_name = |words: &[&str]| words.iter().all(|it| is_word(it) || *it == ".");
    match &head(code, block)[..] {
        _ if is_endless(code, block) => false,
        ["for", _, ",", item, ":=", "range", list @ ..] if is_name(list) => {
            arguments.any(|at| code.text(at) == *item)
        }
        // With one variable, only its use as an index shows that the loop does not wait for a channel.
        ["for", index, ":=", "range", list @ ..] if is_name(list) => arguments.any(|at| {
            code.text(at) == code.text(block - 1)
                && code.is(at + 1, "[")
                && code.text(at + 2) == *index
        }),
        _ => false,
    }
}

/// Returns whether a block loops over a list that is set in the outer loop. That list may be empty.
fn has_changing_seeds(code: &Tokens<'_>, block: usize, body: usize) -> bool {
    let mut list = head(code, block)
        .into_iter()
        .skip_while(|it| *it != "range")
        .skip(1);
    list.any(|name| assignments(code, name, body).next().is_some())
}

/// Returns whether a loop empties or shortens the list from which a call gets its addresses, and does not fill it again.
fn loses_addresses(code: &Tokens<'_>, call: usize, wrappers: &[usize], body: usize) -> bool {
    let mut names = lists::variables(code, code.inside(call + 1));
    for wrapper in wrappers {
        let places = if is_called_at_once(code, *wrapper) {
            code.inside(code.get(*wrapper).next)
        } else {
            keyword(code, *wrapper).unwrap_or(*wrapper)..*wrapper
        };
        names.extend(lists::variables(code, places));
    }
    names.truncate(LISTS_MAX);
    let sources = Vec::from_iter(names.iter().flat_map(|it| lists::sources(code, it, body)));

    names
        .iter()
        .chain(sources.iter().take(LISTS_MAX))
        .any(|name| {
            let changes = lists::changes(code, name, body);
            let (fills, losses): (Vec<Change>, _) = changes
                .into_iter()
                .partition(|it| it.effect == Effect::Fills);
            let mut losses = losses.into_iter().filter(|it| !is_at_shutdown(code, it.at));
            losses.any(|loss| {
                !fills
                    .iter()
                    .any(|fill| makes_up_for(code, fill.at, loss, call))
            })
        })
}

/// Returns whether a statement fills a list again after a loss, in time for the next call.
fn makes_up_for(code: &Tokens<'_>, fill: usize, loss: Change, call: usize) -> bool {
    if code.leads_to(loss.at, fill) && fill < call {
        return true;
    }

    // A fresh list may be shortened before the call, for example by the node's own address.
    let is_undone = loss.effect == Effect::Empties && (fill..call).contains(&loss.at);
    let is_apart = |block: &usize| {
        !code.inside(*block).contains(&call) && !code.inside(*block).contains(&loss.at)
    };
    let outermost = blocks_around(code, fill).into_iter().rfind(is_apart);
    let is_in_branch = outermost.is_some_and(|it| head(code, it).first() != Some(&"for"));
    let is_in_other_case = case_of(code, fill).is_some_and(|it| Some(it) != case_of(code, call));

    !(is_undone || is_in_branch || is_in_other_case)
}

/// Returns the places of the values that a variable gets in a block.
fn assignments(code: &Tokens<'_>, name: &str, block: usize) -> impl Iterator<Item = usize> {
    let mentions = code
        .inside(block)
        .filter(move |at| is_word(name) && code.text(*at) == name);
    mentions.filter_map(|at| code.assigned(at))
}

/// Returns the brackets of all kinds around a place, the innermost first.
fn brackets_around(code: &Tokens<'_>, at: usize) -> impl Iterator<Item = usize> {
    let brackets =
        std::iter::successors(Some(code.get(at).parent), |it| Some(code.get(*it).parent));
    brackets.take_while(|it| *it > 0).take(DEPTH_MAX)
}

/// Returns the braces around a place, the innermost first.
pub(super) fn blocks_around(code: &Tokens<'_>, at: usize) -> Vec<usize> {
    let brackets = brackets_around(code, at);
    brackets.filter(|it| code.is(*it, "{")).collect()
}

/// Returns the place of the word that begins a block.
pub(super) fn keyword(code: &Tokens<'_>, brace: usize) -> Option<usize> {
    let before = (1..brace).rev().take(HEAD_MAX);
    let siblings = before.filter(|at| code.get(*at).parent == code.get(brace).parent);
    siblings
        .take_while(|at| !code.is(*at, "{"))
        .find(|at| code.is(*at, KEYWORDS))
}

/// Returns the words from a block's keyword to its brace.
pub(super) fn head<'a>(code: &Tokens<'a>, brace: usize) -> Vec<&'a str> {
    let start = keyword(code, brace).unwrap_or(brace);
    (start..brace).map(|at| code.text(at)).collect()
}

/// Returns the words between `case` and its colon, for a place somewhere in a `select`.
pub(super) fn case_of<'a>(code: &Tokens<'a>, at: usize) -> Option<Vec<&'a str>> {
    let is_select = |block: &usize| head(code, *block) == ["select"];
    let select = blocks_around(code, at).into_iter().find(is_select)?;
    let before = (select..at).rev().take(10 * HEAD_MAX);
    let case = before
        .filter(|it| code.get(*it).parent == select)
        .find(|it| code.is(*it, "case default"))?;
    let words = (case + 1..at).map(|it| code.text(it));
    Some(words.take_while(|it| *it != ":").collect())
}

fn is_ticker(word: &str) -> bool {
    word == "C" || word.to_lowercase().contains("tick")
}

fn names_shutdown(word: &&str) -> bool {
    has_part(word, &OF_SHUTDOWN)
}

/// Returns whether a call causes what looks like a shutdown. A loop may end itself in that way.
fn announces_shutdown(code: &Tokens<'_>, at: usize) -> bool {
    code.is(at, "cancel close") && code.is(at + 1, "(")
}

/// Returns whether a `break` or a `continue` names its loop.
fn has_label(code: &Tokens<'_>, at: usize) -> bool {
    code.get(at + 1).line == code.get(at).line && !code.is(at + 1, "} ;")
}

/// Returns whether a place runs only at a shutdown.
pub(super) fn is_at_shutdown(code: &Tokens<'_>, at: usize) -> bool {
    case_of(code, at).is_some_and(|case| case.iter().any(names_shutdown))
}

/// Returns whether the line of a call has no condition before it. `if _, err := list.Join(peers); err != nil` has none.
fn is_unconditional(code: &Tokens<'_>, call: usize) -> bool {
    let before = (1..call).rev().take(HEAD_MAX);
    let mut of_statement =
        before.take_while(|at| code.get(*at).line == code.get(call).line && !code.is(*at, "{"));
    !of_statement.any(|at| code.is(at, "& | else defer"))
}

/// Returns whether the addresses that a call gets may come from `Members()`. That list loses the other half of a split.
fn may_call_only_members(code: &Tokens<'_>, call: usize, wrappers: &[usize], body: usize) -> bool {
    let lists_members =
        |at: usize| code.is(at, "Members") && code.is(at + 1, "(") && !is_only_logged(code, at);
    let is_next_seed = |value: usize| {
        let block = code.onward(value).find(|at| code.is(*at, "{"));
        code.is(value, "range") && block.is_some_and(|it| wrappers.contains(&it))
    };
    // The seeds of a program are not changed in its loop, and need no call but `append`.
    let varies = |at: usize| {
        let is_call = code.is(at, "(") && !code.is(at - 1, "append");
        is_call || !assignments(code, code.text(at), body).all(is_next_seed)
    };

    // The addresses may also come through the arguments of a goroutine.
    let functions = wrappers.iter().filter(|it| is_called_at_once(code, **it));
    let brackets = functions.map(|it| code.get(*it).next).chain([call + 1]);
    let mut arguments = brackets.flat_map(|it| code.inside(it).take(HEAD_MAX));
    code.inside(0).any(lists_members) && arguments.any(varies)
}

/// Returns whether a value, or its length, goes straight into a log.
fn is_only_logged(code: &Tokens<'_>, at: usize) -> bool {
    let callee = match code.callee(at) {
        Some(length) if code.is(length, "len") => code.callee(length),
        other => other,
    };
    callee.is_some_and(|it| code.is(it, "log slog logger"))
}

/// Returns whether a block is the body of a loop without a counter or a condition of its own.
fn is_endless(code: &Tokens<'_>, body: usize) -> bool {
    match &head(code, body)[..] {
        ["for"] | ["for", ";", ";", ..] | ["for", "ctx", ".", "Err", "(", ")", "==", "nil"] => true,
        ["for", rest @ ..] => rest.contains(&"range") && rest.iter().any(|it| is_ticker(it)),
        _ => false,
    }
}

/// Returns whether a word in a loop can skip the call or end the loop, other than at a shutdown.
fn interrupts(code: &Tokens<'_>, at: usize, call: usize) -> bool {
    // After the call, its goroutine has done its work.
    if code.is(at, "return") && at > call {
        let innermost = blocks_around(code, call).first().copied();
        if innermost.is_some_and(|it| is_called_at_once(code, it) && code.inside(it).contains(&at))
        {
            return false;
        }
    }

    // With a label, `continue` may leave this loop for an outer one.
    let skips = code.is(at, "continue") && (at < call || has_label(code, at));
    let stops_ticker = code.is(at, "Stop Reset") && code.is(at - 1, ".");
    (skips || stops_ticker || announces_shutdown(code, at) || code.is(at, EXITS))
        && !is_at_shutdown(code, at)
}

/// Returns whether the rest of a function can keep its loop from starting or going on.
fn is_cut_short(code: &Tokens<'_>, function: usize, body: usize) -> bool {
    let around_loop = blocks_around(code, body);
    let is_on_way = |at: usize| {
        let is_function = |block: &usize| head(code, *block).first() == Some(&"func");
        let innermost = blocks_around(code, at).into_iter().find(is_function);
        innermost.is_some_and(|it| around_loop.contains(&it))
    };

    code.inside(function).any(|at| match code.text(at) {
        // A program that could not create its node has nothing to rejoin.
        "return" if at < body => {
            is_on_way(at) && !head(code, code.get(at).parent).ends_with(&["err", "!=", "nil"])
        }
        // A deferred stop in an outer function comes when that returns, while the loop is still waiting.
        "defer" if at < body && code.is(at + 3, "Stop") => {
            is_on_way(at) && Some(&code.get(at).parent) != around_loop.first()
        }
        // Such a context is done by itself, without a shutdown.
        "WithTimeout" | "WithDeadline" => at < body && may_watch_context(code, body),
        _ => false,
    })
}

/// Returns whether a loop may end when a context is done.
fn may_watch_context(code: &Tokens<'_>, body: usize) -> bool {
    let names_context = |word: &&str| word.to_lowercase().contains("ctx");
    head(code, body).iter().any(names_context) || code.inside(body).any(|at| code.is(at, "select"))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::document::pauses_of_plain_loops;

    fn in_function(body: &str) -> String {
        let body = body.replace("JOIN", "list.Join(peers)").replace('¶', "\n");
        format!("func (n *Node) run() error {{\n{body}\n}}")
    }

    fn is_plain(body: &str) -> bool {
        !plain_loops(&in_function(body), "Join").is_empty()
    }

    #[test]
    fn a_join_needs_another_node() {
        for (addresses, has_another) in [
            ("nil", false),
            ("[]string{}", false),
            ("[]string{n.list.LocalNode().Address()}", false),
            ("[]string{seed}", true),
            ("[]string{n.first.LocalNode().Address()}", true),
            ("[]string{seed, n.list.LocalNode().Address()}", true),
            ("append([]string{}, seeds...)", true),
            ("resolve(nil)", true),
        ] {
            assert_eq!(
                is_plain(&format!("for range t.C {{¶n.list.Join({addresses})¶}}")),
                has_another,
                "{addresses}"
            );
        }
    }

    #[test]
    fn a_pause_sets_the_pace_if_nothing_else_does() {
        for (body, is_paced) in [
            ("for {¶JOIN¶time.Sleep(5 * time.Second)¶}", true),
            ("for {¶<-time.After(d)¶JOIN¶}", true),
            (
                "for {¶select {¶case <-ctx.Done():¶return nil¶case <-time.After(d):¶JOIN¶}¶}",
                true,
            ),
            (
                "for {¶JOIN¶select {¶case <-stop:¶return nil¶case <-time.After(d):¶}¶}",
                true,
            ),
            (
                "for {¶if _, err := JOIN; err == nil { break }¶time.Sleep(d)¶}",
                false,
            ),
            ("for {¶JOIN¶time.Sleep(d)¶d *= 2¶}", false),
            ("for {¶<-lonely¶JOIN¶time.Sleep(d)¶}", false),
            ("for {¶JOIN¶if calm { time.Sleep(d) }¶}", false),
            (
                "for {¶select {¶case <-events:¶case <-time.After(d):¶JOIN¶}¶}",
                false,
            ),
            ("for range t.C {¶time.Sleep(d)¶JOIN¶}", false),
        ] {
            assert_eq!(
                pauses_of_plain_loops(&in_function(body), "Join").len(),
                usize::from(is_paced),
                "{body}"
            );
        }
    }

    #[test]
    fn a_loop_that_nothing_starts_is_noticed() {
        for (text, is_uncalled) in [
            ("func rejoin() { LOOP }", true),
            ("func (n *Node) Rejoin() { LOOP }\nfunc main() { }", true),
            ("func (n *Node) Rejoin() { LOOP }", false),
            ("func rejoin() { LOOP }\nfunc main() { go rejoin() }", false),
            ("func main() { LOOP }", false),
            (
                "func start() { list, _ := memberlist.Create(c)\nLOOP }",
                false,
            ),
            ("go func() { LOOP }()", false),
            ("LOOP", false),
        ] {
            let text = text.replace("LOOP", "for range t.C { list.Join(peers) }");
            assert_eq!(
                are_plain_loops_uncalled(&text, "Join"),
                is_uncalled,
                "{text}"
            );
        }
    }

    #[test]
    fn a_loop_that_only_a_shutdown_ends_is_plain() {
        for body in [
            "go func() { for range time.Tick(d) { JOIN } }()",
            "for range t.C {¶JOIN¶log.Print(list.Members())¶}",
            "for range t.C {¶list.Join(resolve(name))¶}",
            "for range t.C {¶for _, seed := range seeds {¶list.Join([]string{seed})¶}¶}",
            "for range t.C {¶for i := range n.seeds {¶list.Join(n.seeds[i:i+1])¶}¶}",
            "for range t.C {¶for _, s := range seeds {¶go func(s string) { list.Join([]string{s}) }(s)¶}¶show(list.Members())¶}",
            "for range t.C {¶go func() { log.Print(JOIN) }()¶}",
            "for range t.C {¶func() {¶if _, err := JOIN; err != nil {¶return¶}¶}()¶}",
            "for range t.C {¶list.Join(append(seeds, first))¶show(list.Members())¶}",
            "for range t.C {¶list.Join(resolve(name))¶log.Print(len(list.Members()))¶}",
            "defer t.Stop()¶for range t.C {¶if _, err := JOIN; err != nil {¶log.Print(err)¶continue¶}¶}",
            "for {¶select {¶case <-ctx.Done():¶t.Stop()¶return nil¶case <-t.C:¶n, err := JOIN¶}¶}",
            "if err != nil { return err }¶q.NumNodes = func() int { return 3 }¶for ; ; <-t.C { JOIN }",
            "ctx, _ := context.WithTimeout(ctx, d)¶go func() { for range time.Tick(d) { JOIN } }()",
            "for {¶select {¶case <-sigCh:¶cancel()¶return nil¶case <-t.C:¶JOIN¶}¶}",
        ] {
            assert!(is_plain(body), "{body}");
        }
    }

    #[test]
    fn a_call_that_can_be_skipped_or_stopped_is_not() {
        for body in [
            "JOIN",
            "for range t.C {¶var peers []string¶for _, m := range list.Members() { peers = append(peers, m.Address()) }¶JOIN¶}",
            "for range t.C {¶list.Join(addresses(list.Members()))¶}",
            "for range t.C {¶if list.NumMembers() > 1 { continue }¶JOIN¶}",
            "for range t.C {¶if alone() {¶JOIN¶}¶}",
            "for range t.C {¶if calm { rest() } else if _, err := JOIN; err != nil { }¶}",
            "for range t.C {¶switch state {¶case alone:¶JOIN¶}¶}",
            "for range t.C {¶ok := joined || try(JOIN)¶}",
            "for range t.C {¶if n, _ := JOIN; n > 0 { return nil }¶}",
            "for range t.C {¶JOIN¶t.Stop()¶}",
            "for range t.C {¶for _, peers := range missing() { JOIN }¶}",
            "for range t.C {¶lost := missing()¶for _, peers := range lost { JOIN }¶}",
            "for range t.C {¶for peers := range requests { JOIN }¶}",
            "for range t.C {¶for _, job := range jobs { JOIN }¶}",
            "for range t.C {¶for _, peers := range seeds {¶if n, _ := JOIN; n > 0 { break }¶}¶}",
            "for range t.C {¶for _, peers := range seeds {¶if known(peers) { continue }¶JOIN¶}¶}",
            "for range t.C {¶go func() {¶for _, peers := range seeds {¶JOIN¶return¶}¶}()¶}",
            "for range t.C {¶go func() {¶if joined { return }¶JOIN¶}()¶}",
            "for range t.C {¶if alone() { go func() { JOIN }() }¶}",
            "for range t.C {¶go func(peers []string) { JOIN }(addresses(list.Members()))¶}",
            "for range t.C {¶once.Do(func() { JOIN })¶}",
            "for range t.C {¶defer func() { JOIN }()¶}",
            "for range t.C {¶retry = func() { JOIN }¶}",
            "for range t.C {¶list.Join(append(addresses(list.Members()), own))¶}",
            "for range t.C {¶log.Print(list.Join(addresses(list.Members())))¶}",
            "for range t.C {¶if len(list.Members()) > 1 { peers = nil }¶JOIN¶}",
            "for i := 0; i < 5; i++ {¶<-t.C¶JOIN¶}",
            "for list.NumMembers() < 2 {¶<-t.C¶JOIN¶}",
            "for {¶select {¶case <-time.After(d):¶return nil¶case <-t.C:¶JOIN¶}¶}",
            "for {¶select {¶case <-lonely:¶JOIN¶case <-t.C:¶}¶}",
            "ctx, _ := context.WithTimeout(ctx, d)¶for {¶select {¶case <-ctx.Done():¶return nil¶case <-t.C:¶JOIN¶}¶}",
            "ctx, _ := context.WithTimeout(ctx, d)¶for ctx.Err() == nil {¶<-t.C¶JOIN¶}",
            "for range t.C {¶log.Print(strings.Join(peers, sep))¶if alone() {¶JOIN¶}¶}",
            "for {¶select {¶case <-ctx.Done():¶return nil¶case <-t.C:¶if n, _ := JOIN; n > 0 { cancel() }¶}¶}",
            "for {¶select {¶case <-done:¶return nil¶case <-t.C:¶if n, _ := JOIN; n > 0 { close(done) }¶}¶}",
            "if first {¶for range t.C { JOIN }¶}",
            "if joined { return nil }¶for range t.C { JOIN }",
            "defer t.Stop()¶go func() { for range t.C { JOIN } }()",
        ] {
            assert!(!is_plain(body), "{body}");
        }
    }

    #[test]
    fn a_loop_that_loses_its_addresses_is_not_plain() {
        for body in [
            "if n, _ := JOIN; n > 0 {¶peers = nil¶}",
            "JOIN¶peers = []string{}",
            "JOIN¶peers = make([]string, 0)",
            "JOIN¶peers = peers[:0]",
            "JOIN¶clear(peers)",
            "JOIN¶peers = peers[1:]",
            "JOIN¶joined, peers = true, nil",
            "JOIN¶peers, joined = peers[:len(peers)-1], true",
            "JOIN¶peers = append(peers[:i], peers[i+1:]...)",
            "JOIN¶peers = slices.DeleteFunc(peers, isMember)",
            "JOIN¶var rest []string¶for _, p := range peers {¶if !known(p) { rest = append(rest, p) }¶}¶peers = rest",
            "list.Join(n.peers)¶n.peers = nil",
            "list.Join(resolve(names))¶names = nil",
            "peers := append([]string{}, seeds...)¶JOIN¶seeds = nil",
            "go func(peers []string) { JOIN }(seeds)¶seeds = nil",
            "for id, p := range pending {¶list.Join([]string{p})¶delete(pending, id)¶}",
            "peers := lookup()¶if joined { peers = peers[:0] }¶JOIN",
            "JOIN¶peers = nil¶if alone() { peers = lookup() }",
            "select {¶case p := <-found:¶peers = append(peers, p)¶case <-t.C:¶JOIN¶peers = nil¶}",
        ] {
            assert!(!is_plain(&format!("for range t.C {{¶{body}¶}}")), "{body}");
        }
    }

    #[test]
    fn a_program_may_end_amid_an_assignment() {
        let text = "for range time.Tick(d) {\nlist.Join(seeds)\nseeds =";
        assert_eq!(plain_loops(text, "Join"), [2]);
    }

    #[test]
    fn a_loop_that_renews_or_keeps_its_addresses_is_plain() {
        for body in [
            "peers, _ = net.LookupHost(name)¶JOIN",
            "JOIN¶peers = resolve(peers)",
            "JOIN¶peers = removeDuplicates(lookup())",
            "if fresh := lookup(); len(fresh) > 0 { peers = fresh }¶JOIN",
            "peers = peers[:0]¶for _, ip := range lookup() {¶if ip != self { peers = append(peers, ip) }¶}¶JOIN",
            "peers = nil¶if local { peers = near() } else { peers = far() }¶JOIN",
            "for _, ip := range lookup() { peers = append(peers, ip) }¶JOIN¶peers = nil",
            "peers := lookup()¶peers = without(peers, self)¶JOIN",
            "peers := []string{}¶fill(&peers)¶JOIN",
            "JOIN¶peers = append(peers[:0], lookup()...)",
            "JOIN¶peers = append(peers[1:], peers[0])",
            "JOIN¶peers = append(peers[1:], peers[:1]...)",
            "JOIN¶peers = peers[:]",
            "JOIN¶peers = append(peers[:n], peers[n-1])",
            "JOIN¶peers, err = lookup(), nil",
            "JOIN¶var next []string¶for _, p := range peers {¶if ip := resolve(p); ip != none { next = append(next, ip) }¶}¶peers = next",
            "JOIN¶var next []string¶for _, p := range peers { next = append(next, p) }¶peers = next",
            "JOIN¶errors = nil¶old.peers = nil",
            "select {¶case <-stop:¶peers = nil¶return nil¶case <-t.C:¶JOIN¶}",
        ] {
            assert!(is_plain(&format!("for range t.C {{¶{body}¶}}")), "{body}");
        }
    }

    #[test]
    fn a_timer_may_repeat_a_call_in_a_form_that_is_not_plain() {
        for body in [
            "for {¶<-timer.C¶JOIN¶timer.Reset(d)¶}",
            "for {¶select {¶case <-ctx.Done():¶return nil¶case <-timer.C:¶JOIN¶timer.Reset(d)¶}¶}",
            "for {¶if due() { JOIN }¶time.Sleep(d)¶}",
            "for {¶if ctx.Err() != nil { return nil }¶JOIN¶time.Sleep(d)¶}",
            "for {¶if n.stopped { break }¶JOIN¶time.Sleep(d)¶}",
            "for {¶for range 3 {¶if n, _ := JOIN; n > 0 { break }¶}¶time.Sleep(d)¶}",
            "for {¶go func() {¶if busy { return }¶JOIN¶}()¶time.Sleep(d)¶}",
            "for n.running.Load() {¶JOIN¶time.Sleep(d)¶}",
            "for range t.C {¶if due() { JOIN }¶}",
            "for true {¶JOIN¶time.Sleep(d)¶}",
            "for i := 0; ; i++ {¶JOIN¶time.Sleep(d)¶}",
            "greet := func() { JOIN }¶for {¶greet()¶time.Sleep(d)¶}",
            "go wait.Until(func() { JOIN }, d, stop)",
            "timer = time.AfterFunc(d, func() {¶JOIN¶timer.Reset(d)¶})",
            "JOIN¶time.AfterFunc(d, n.run)",
            "go every(d, func() { JOIN })",
            "greet := func() { JOIN }¶go repeat(5*time.Second, greet)",
            "s.Every(30).Seconds().Do(func() { JOIN })",
            "services.NewTimerService(d, nil, func(ctx context.Context) error {¶JOIN¶return nil¶}, nil)",
            "for sleep(ctx, d) {¶JOIN¶}",
            "for {¶if err := limiter.Wait(ctx); err != nil { return err }¶JOIN¶}",
            "again:¶JOIN¶time.Sleep(d)¶goto again",
            "for limiter.Wait(ctx) == nil {¶JOIN¶}",
            "JOIN¶time.Sleep(d)¶n.run()",
        ] {
            assert!(!is_plain(body), "{body}");
            assert!(may_repeat(&in_function(body), "Join"), "{body}");
        }
    }

    #[test]
    fn a_call_to_each_lost_member_may_heal_a_split() {
        let handler = |name| {
            format!(
                "func (e *events) {name}(n *memberlist.Node) {{\ngo e.list.Join([]string{{n.Address()}})\n}}"
            )
        };
        assert!(may_repeat(&handler("NotifyLeave"), "Join"));
        assert!(!may_repeat(&handler("NotifyJoin"), "Join"));
    }

    #[test]
    fn a_call_at_the_start_or_on_demand_is_not_repeated() {
        for body in [
            "JOIN¶for {¶report()¶time.Sleep(d)¶}",
            "for _, peers := range seeds {¶JOIN¶time.Sleep(d)¶}",
            "for i := 0; i < 5; i++ {¶JOIN¶time.Sleep(d)¶}",
            "for !done {¶done = try(JOIN)¶time.Sleep(d)¶}",
            "for {¶if _, err := JOIN; err == nil { break }¶time.Sleep(d)¶}",
            "for {¶if _, err := JOIN; err != nil {¶time.Sleep(d)¶continue¶}¶return nil¶}",
            "for !n.stopped {¶if _, err := JOIN; err != nil {¶time.Sleep(d)¶continue¶}¶break¶}",
            "retry:¶for {¶select {¶case <-t.C:¶if n, _ := JOIN; n > 0 { break retry }¶}¶}",
            "for {¶select {¶case <-ctx.Done():¶return nil¶case <-time.After(d):¶if n, _ := JOIN; n > 0 { cancel() }¶}¶}",
            "for {¶peers := <-requests¶JOIN¶}",
            "serve := func() {¶list, _ := memberlist.Create(c)¶JOIN¶}¶for {¶serve()¶time.Sleep(d)¶}",
            "time.AfterFunc(d, func() { JOIN })",
            "time.AfterFunc(5*time.Second, func() { JOIN })",
            "retry.Do(func() error {¶_, err := JOIN¶return err¶}, retry.Delay(time.Second))",
            "once.Do(func() {¶time.Sleep(time.Second)¶JOIN¶})",
            "again:¶if _, err := JOIN; err != nil {¶time.Sleep(d)¶goto again¶}",
            "greet := func() { JOIN }¶time.AfterFunc(d, greet)",
            "if _, err := JOIN; err != nil {¶time.Sleep(d)¶n.run()¶}",
            "if _, err := JOIN; err == nil { return nil }¶time.Sleep(d)¶n.run()",
            "for {¶log.Print(strings.Join(peers, sep))¶time.Sleep(d)¶}",
        ] {
            assert!(!may_repeat(&in_function(body), "Join"), "{body}");
        }
    }
}
