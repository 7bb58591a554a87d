//! Tells which ticker or pause of a program in Go sets the time between two calls in a plain loop.

use super::loops::{
    blocks_around, case_of, function_name, head, is_at_shutdown, keyword, only_pause,
    other_mentions, repeated_calls,
};
use super::tokens::Tokens;

/// The most tickers of a program that are looked at.
const TICKERS_MAX: usize = 50;

/// Returns the lines with the `time.Sleep` or `time.After` of plain loops, where that alone sets their pace.
pub(crate) fn pauses_of_plain_loops(code: &str, method: &str) -> Vec<usize> {
    let code = Tokens::of(code);
    let pauses = repeated_calls(&code, method).filter_map(|(_, body)| only_pause(&code, body));
    pauses
        .filter(|pause| !has_period_from_caller(&code, *pause))
        .map(|pause| code.get(pause).line)
        .collect()
}

/// Returns the lines with a ticker whose period is not the time between two calls, in a program with a plain loop.
pub(crate) fn misleading_tickers(code: &str, method: &str) -> Vec<usize> {
    let code = Tokens::of(code);
    let loops = Vec::from_iter(repeated_calls(&code, method));
    if loops.is_empty() {
        return Vec::new();
    }

    let is_ticker = |at: &usize| code.is(*at, "Tick NewTicker") && code.is(at + 1, "(");
    let tickers = Vec::from_iter(code.inside(0).filter(is_ticker).take(TICKERS_MAX));
    let sets_pace = |ticker: &usize| {
        loops
            .iter()
            .any(|(call, body)| waits_for(&code, *call, *body, *ticker))
    };
    // A ticker can reach its loop in ways that are not followed here, for example as an argument.
    let is_pace_known = tickers.iter().any(sets_pace);
    let are_all_slower = loops
        .iter()
        .all(|(call, body)| waits_beyond_tick(&code, *call, *body));

    let is_misleading = |ticker: &&usize| {
        are_all_slower
            || is_pace_known && !sets_pace(ticker)
            || has_period_from_caller(&code, **ticker)
    };
    tickers
        .iter()
        .filter(is_misleading)
        .map(|ticker| code.get(*ticker).line)
        .collect()
}

/// Returns whether the loop with that body waits for a ticker before a call.
fn waits_for(code: &Tokens<'_>, call: usize, body: usize, ticker: usize) -> bool {
    let whole_loop = keyword(code, body).unwrap_or(body)..code.get(body).next;
    // The ticker is made by `name := time.NewTicker(…)`, or where it is used.
    let start = code.root(ticker);
    if !code.is(start - 1, "= :=") {
        return whole_loop.contains(&ticker);
    }

    let name = code.text(start - 2);
    match case_of(code, call) {
        Some(case) => case.contains(&name),
        None => whole_loop.into_iter().any(|at| code.text(at) == name),
    }
}

/// Returns whether a turn of a loop may take longer than one tick: it also sleeps, or it waits once for each seed.
fn waits_beyond_tick(code: &Tokens<'_>, call: usize, body: usize) -> bool {
    let is_in_goroutine = |at: usize| {
        let mut inner = blocks_around(code, at)
            .into_iter()
            .filter(|block| *block > body);
        inner.any(|block| keyword(code, block).is_some_and(|start| code.is(start - 1, "go")))
    };
    let is_pause = |at: usize| {
        let is_after = code.is(at, "After") && code.owner(at) == Some("time");
        code.is(at, "Sleep") || is_after && !is_timeout(code, at, body)
    };
    let sleeps = code
        .inside(body)
        .any(|at| is_pause(at) && !is_at_shutdown(code, at) && !is_in_goroutine(at));

    let is_inner_loop = |block: &usize| *block > body && head(code, *block).first() == Some(&"for");
    let mut inner_loops = blocks_around(code, call).into_iter().filter(is_inner_loop);
    let is_receive = |at: usize| code.is(at, "<") && code.is(at + 1, "-");
    sleeps || inner_loops.any(|block| code.inside(block).any(is_receive))
}

/// Returns whether a `time.After` only limits the wait for something else: another case of its `select` is no shutdown.
fn is_timeout(code: &Tokens<'_>, after: usize, body: usize) -> bool {
    let innermost = blocks_around(code, after).into_iter().next();
    let Some(select) = innermost.filter(|it| *it > body && head(code, *it) == ["select"]) else {
        return false;
    };
    let colon_after = |at: usize| code.onward(at).find(|it| code.is(*it, ":"));
    let starts = code
        .onward(select + 1)
        .filter(|at| code.is(*at, "case default"));
    let cases = starts.filter_map(|case| Some(case..colon_after(case)?));
    let (own, others): (Vec<_>, Vec<_>) = cases.partition(|case| case.contains(&after));
    !own.is_empty() && others.iter().any(|case| !is_at_shutdown(code, case.end))
}

/// Returns whether the period of a ticker or pause is a parameter that hides a constant: some caller passes another value for it.
fn has_period_from_caller(code: &Tokens<'_>, timer: usize) -> bool {
    let Some(function) = blocks_around(code, timer)
        .into_iter()
        .find_map(|block| function_name(code, block))
    else {
        return false;
    };
    let mentions = |bracket: usize, name: &str| {
        code.inside(bracket)
            .any(|at| code.text(at) == name && !code.is(at - 1, "."))
    };
    let is_parameter =
        |name: &&str| *name != "time" && code.is(function + 1, "(") && mentions(function + 1, name);
    let is_constant = |name: &&str| {
        code.inside(0)
            .any(|at| code.text(at) == *name && code.assigned(at).is_some())
    };

    let words = code.inside(timer + 1).map(|at| code.text(at));
    let mut hidden = words
        .filter(|word| word.starts_with(char::is_alphabetic))
        .filter(is_parameter)
        .filter(is_constant);
    hidden.any(|name| {
        let is_name = |at: usize| code.text(at) == name && code.is(at + 1, ", )");
        let passes_other =
            |caller: usize| code.is(caller + 1, "(") && !code.items(caller + 1).any(is_name);
        other_mentions(code, function).into_iter().any(passes_other)
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn misleading(text: &str) -> Vec<usize> {
        misleading_tickers(
            &text.replace('¶', "\n").replace("JOIN", "list.Join(seeds)"),
            "Join",
        )
    }

    #[test]
    fn a_ticker_misleads_if_its_loop_waits_longer_or_for_another() {
        for text in [
            "for range time.Tick(d) {¶JOIN¶time.Sleep(long)¶}",
            "for range time.Tick(d) {¶if _, err := JOIN; err != nil {¶time.Sleep(long)¶}¶}",
            "t := time.NewTicker(d)¶for {¶for _, s := range seeds {¶<-t.C¶list.Join([]string{s})¶}¶}",
            "go func() { for range time.Tick(d) { report() } }()¶for range time.Tick(long) { JOIN }",
            "a := time.NewTicker(d)¶b := time.NewTicker(long)¶for {¶select {¶case <-a.C:¶report()¶case <-b.C:¶JOIN¶}¶}",
            "func rejoin(every time.Duration) { for range time.Tick(every) { JOIN } }¶const every = 5¶func main() { rejoin(long) }",
            "func rejoin(every time.Duration) { for range time.Tick(every) { JOIN } }¶const every = 5¶func main() { rejoin(9 * every) }",
            "func run(every time.Duration) { memberlist.Create(c); for range time.Tick(every) { JOIN } }¶const every = 5¶run(long)",
            "for range time.Tick(d) {¶JOIN¶<-time.After(long)¶}",
            "for range time.Tick(d) {¶JOIN¶select {¶case <-time.After(long):¶case <-ctx.Done():¶return¶}¶}",
            "t := time.NewTicker(d)¶for {¶select {¶case <-t.C:¶JOIN¶<-time.After(long)¶case <-other:¶}¶}",
        ] {
            assert_eq!(misleading(text), [1], "{text}");
        }
    }

    #[test]
    fn the_ticker_that_a_loop_waits_for_does_not() {
        for text in [
            "for range time.Tick(d) { JOIN }",
            "t := time.NewTicker(d)¶for {¶select {¶case <-t.C:¶JOIN¶case <-time.After(long):¶warn()¶}¶}",
            "t := time.NewTicker(d)¶for {¶<-t.C¶for _, s := range seeds { list.Join([]string{s}) }¶}",
            "for range time.Tick(d) {¶go func() {¶time.Sleep(jitter)¶JOIN¶}()¶}",
            "go rejoin(time.NewTicker(d))¶func rejoin(t *time.Ticker) { for range t.C { JOIN } }",
            "func rejoin(every time.Duration) { for range time.Tick(every) { JOIN } }¶const every = 5¶func main() { rejoin(every) }",
        ] {
            assert!(misleading(text).is_empty(), "{text}");
        }
    }

    #[test]
    fn a_pause_whose_constant_is_hidden_is_not_read() {
        let program = |argument| {
            format!(
                "const every = 5\nfunc rejoin(every time.Duration) {{ for {{\n\
                list.Join(seeds)\ntime.Sleep(every)\n}} }}\nrejoin({argument})"
            )
        };
        assert_eq!(pauses_of_plain_loops(&program("every"), "Join"), [4]);
        assert!(pauses_of_plain_loops(&program("time.Hour"), "Join").is_empty());
    }
}
