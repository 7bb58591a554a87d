//! The parser of links and their settings.

use super::reader::{BANDWIDTHS, Read, Reader, TIMES};
use crate::base::text::nearest;
use crate::base::time::Span;
use crate::command::lexer::Token;
use crate::command::{Command, LinkRef, Scope};
use crate::message::SyntaxError;
use crate::network::{
    Bandwidth, CITIES, City, LATENCY_MAX, Latency, LinkSetting, Loss, Order, QUEUE_MAX,
    QUEUE_USUAL, Quantiles, Ratio,
};

impl Reader<'_> {
    pub(super) fn link(&mut self) -> Read<LinkRef> {
        let from = self.nodes("where the link begins")?;
        let both_ways = self.skip_mark("<->");
        if !both_ways && !self.skip_mark("->") {
            return self.missing("-> or <->, between the two ends of the link");
        }
        let to = self.nodes("where the link ends")?;
        Ok(LinkRef {
            from,
            to,
            both_ways,
        })
    }

    pub(super) fn optional_link(&mut self) -> Read<Option<LinkRef>> {
        match self.peek() {
            None => Ok(None),
            Some(_) if self.skip_word("all") => Ok(None),
            Some(_) => self.link().map(Some),
        }
    }

    pub(super) fn scope(&mut self) -> Read<Scope> {
        // A node may be named to or from. An arrow follows it then.
        let is_end = matches!(
            self.tokens.get(self.next + 1).map(|placed| &placed.token),
            Some(Token::Mark("->" | "<->"))
        );
        if !is_end && self.skip_word("to") {
            return self.nodes("where the links lead to").map(Scope::To);
        }
        if !is_end && self.skip_word("from") {
            return self.nodes("where the links begin").map(Scope::From);
        }
        let link = self.optional_link()?;
        Ok(link.map_or(Scope::Everywhere, Scope::Link))
    }

    /// Reads a link setting and the links that it applies to. `read` parses the value, and `of` builds the setting; `default` gives `None`.
    pub(super) fn setting_of_links<T>(
        &mut self,
        of: impl Fn(Option<T>) -> LinkSetting,
        read: impl Fn(&mut Self) -> Read<T>,
    ) -> Read<Command> {
        let setting = if self.skip_word("default") {
            of(None)
        } else {
            of(Some(read(self)?))
        };
        Ok(Command::Links(setting, self.scope()?))
    }

    pub(super) fn bandwidth(&mut self) -> Read<Bandwidth> {
        if self.skip_word("off") {
            return Ok(Bandwidth::Unlimited);
        }
        let what = "the bytes per second, like 64kB/s, or off";
        let rate = self.quantity(what, BANDWIDTHS, Bandwidth::parse_rate)?;
        let queue = if self.skip_word("queue") {
            self.number("how many messages may wait for the link", 0, QUEUE_MAX)?
        } else {
            QUEUE_USUAL
        };
        Ok(Bandwidth::Limited { rate, queue })
    }

    pub(super) fn order(&mut self) -> Read<Order> {
        if self.skip_word("kept") {
            return Ok(Order::Kept);
        }
        if self.skip_word("free") {
            return Ok(Order::Free);
        }
        self.value("kept or free", |word| {
            Err(format!(
                "{word} should be kept, if no message may overtake another, or free"
            ))
        })
    }

    pub(super) fn city(&mut self) -> Read<City> {
        self.value("a city, like London", |word| {
            City::named(word).ok_or_else(|| match nearest(word, CITIES.into_iter()) {
                Some(near) => format!("there is no city {word}; did you mean {near}?"),
                None => format!("there is no city {word}; there are {}", CITIES.join(", ")),
            })
        })
    }

    /// Reads a table of quantiles: pairs of a share and a time.
    pub(super) fn quantiles(&mut self) -> Read<Quantiles> {
        let first = self.next;
        let mut entries = Vec::new();
        // Names never begin with a digit, and ports are never followed by a colon.
        let is_entry =
            |word: &str| word.starts_with(|c: char| c.is_ascii_digit()) && word.contains(':');
        while self.word_after(0).is_some_and(is_entry) {
            entries.push(self.value("a share and a time, like 50%:20ms", |word| {
                let (share, span) = word.split_once(':').unwrap_or((word, ""));
                Ok((Ratio::parse(share)?, Span::parse(span)?))
            })?);
        }
        if entries.is_empty() {
            return self.missing("a table of quantiles, like 0%:5ms 50%:20ms 100%:400ms");
        }
        let start = self.tokens[first].start;
        let end = self.tokens[self.next - 1].end;
        Quantiles::new(&entries).map_err(|sentence| SyntaxError::new(start, end, sentence))
    }

    pub(super) fn loss(&mut self) -> Read<Loss> {
        if !self.skip_word("burst") {
            return self.share().map(Loss::Each);
        }
        let share = self.share()?;
        self.value("the mean length of a burst in messages", |word| {
            let length = word.parse().map_err(|_| {
                format!("{word} should be the mean length of a burst in messages, like 5")
            })?;
            Loss::burst(share, length)
        })
    }

    /// Reads a range of two times. Spaces around the dots are accepted, and a dash or "to" in their place.
    fn range<T>(&mut self, read: impl Fn(&str) -> Result<T, String>) -> Read<T> {
        const WORDS_MAX: usize = 5;
        let word = self.word("two times, like 20ms..200ms")?;
        let mut text = word.token.text().to_owned();
        let why = match read(&text) {
            Ok(value) => return Ok(value),
            Err(why) => why,
        };
        for count in 0..if self.is_exact { 0 } else { WORDS_MAX } {
            let meant = text.replace(['–', '…', '-'], "..").replace("to", "..");
            let meant = meant.to_lowercase().replace("....", "..");
            let meant = meant.replace("...", "..");
            if let Ok(value) = read(&meant) {
                self.next += count;
                self.note_written(word.start, &meant);
                return Ok(value);
            }
            let Some(more) = self.word_after(count) else {
                break;
            };
            text.push_str(more);
        }
        word.wrong(why)
    }

    pub(super) fn latency(&mut self) -> Read<Latency> {
        let bounded = |text: &str| match Span::parse(text)? {
            span if span > LATENCY_MAX => Err(format!(
                "{text} is too long for a latency; the maximum is {LATENCY_MAX}"
            )),
            span => Ok(span),
        };
        if self.skip_word("uniform") {
            return self.range(|word| {
                let ends = word.split_once("..");
                let (min, max) =
                    ends.ok_or_else(|| format!("{word} should be two times, like 20ms..200ms"))?;
                match (bounded(min)?, bounded(max)?) {
                    (min, max) if min > max => Err(format!(
                        "{min} is longer than {max}; write the shorter time first"
                    )),
                    (min, max) => Ok(Latency::Uniform { min, max }),
                }
            });
        }
        if self.skip_word("normal") {
            let mean = self.quantity("the mean, a time like 100ms", TIMES, bounded)?;
            let what = "the standard deviation, a time like 20ms";
            let sd = self.quantity(what, TIMES, bounded)?;
            return Ok(Latency::Normal { mean, sd });
        }
        if self.skip_word("exponential") {
            let mean = self.quantity("the mean, a time like 100ms", TIMES, bounded)?;
            return Ok(Latency::Exponential { mean });
        }
        if self.skip_word("lognormal") {
            let what = "the median, a time like 50ms";
            let median = self.quantity(what, TIMES, |word| match bounded(word)? {
                Span::ZERO => Err("the median must be at least 1us".to_owned()),
                median => Ok(median),
            })?;
            let what = "the 99th percentile, a time like 400ms";
            let p99 = self.quantity(what, TIMES, |word| match bounded(word)? {
                p99 if p99 < median => Err(format!(
                    "{p99} is below the median; the 99th percentile must be at least {median}"
                )),
                p99 => Ok(p99),
            })?;
            return Ok(Latency::Lognormal { median, p99 });
        }
        if self.skip_word("empirical") {
            return self.quantiles().map(Latency::Empirical);
        }
        if self.skip_word("cities") {
            return Ok(Latency::Cities);
        }
        if self.skip_word("regions") {
            return Ok(Latency::Regions);
        }
        let what = "a time; uniform, normal, exponential or lognormal and times; empirical and a table; cities or regions";
        self.quantity(what, TIMES, |word| {
            if word.contains("..") {
                Err(format!("write uniform before two times: uniform {word}"))
            } else {
                bounded(word).map(Latency::Constant)
            }
        })
    }
}
