//! Conflicts between the numbers of a protocol's options, and their solution.

use std::fmt;

use super::{Layer, ProtocolConfig};

impl ProtocolConfig {
    /// Returns it with another number for an option. The numbers that depend on that one follow as far as they have to.
    pub(crate) fn with_dependants(self, layer: Layer, option: usize, number: u32) -> Self {
        let (word, _) = self.option(layer, option);
        self.with(layer, option, word, number)
            .adapt_defaults(vec![(layer, option)])
    }

    /// Adapts the default numbers to the `written` ones: `degree 20` raises the default of `high` to 20. Written numbers
    /// stay, even if they conflict.
    pub(super) fn adapt_defaults(mut self, mut written: Vec<(Layer, usize)>) -> Self {
        while let Some(clash) = self.clash(true) {
            let is_free = |which: &usize| !written.contains(&(clash.layer, clash.options[*which]));
            let Some(which) = [0, 1].into_iter().find(is_free) else {
                break;
            };
            let layer = clash.layer;
            let option = clash.options[which];
            self = self.with(layer, option, 0, clash.numbers[1 - which]);
            written.push((layer, option));
        }
        self
    }

    /// Returns the first two conflicting numbers. The smaller number gives way. But if the greater one is a default and
    /// `may_be_lowered` is true, the greater one does.
    fn clash(&self, may_be_lowered: bool) -> Option<Conflict> {
        for layer in [Layer::Dissemination, Layer::Membership] {
            let about = self.about_layer(layer);
            for &(less, more) in about.in_order {
                let words = [less, more];
                let options = words.map(|word| {
                    let mut all = about.options.iter();
                    let index = all.position(|option| option.words[0] == word);
                    index.expect("BUG: numbers in order are options")
                });
                let numbers = options.map(|option| self.option(layer, option).1);
                let is_default = self.default_value(layer, options[0]).1 == numbers[0];
                if numbers[0] > numbers[1] {
                    return Some(Conflict {
                        layer,
                        options,
                        words,
                        numbers,
                        adjusted_index: usize::from(!(is_default && may_be_lowered)),
                    });
                }
            }
        }
        None
    }

    /// Returns the first conflict between its numbers and a suggestion, in one sentence without a full stop.
    pub(crate) fn conflict(&self) -> Option<String> {
        let clash = self.clash(true)?;
        let (word, number) = clash.adjustment();
        let kept = clash.words[1 - clash.adjusted_index];
        Some(format!("{clash}; try {kept} {number} {word} {number}"))
    }

    /// Returns it without conflicting numbers, and a note for each changed number, in one sentence without a full stop.
    pub(crate) fn settled(mut self) -> (Self, Vec<String>) {
        let mut notes = Vec::new();
        let mut may_be_lowered = true;
        while let Some(clash) = self.clash(may_be_lowered) {
            let (word, number) = clash.adjustment();
            notes.push(format!("{clash}, so {word} {number} is used"));
            self = self.with(clash.layer, clash.options[clash.adjusted_index], 0, number);
            // From here on numbers only grow, so the loop ends.
            may_be_lowered = clash.adjusted_index == 0;
        }
        (self, notes)
    }
}

/// Two conflicting numbers: the first is greater than the second, but must not be.
struct Conflict {
    layer: Layer,
    /// The indices of their options.
    options: [usize; 2],
    words: [&'static str; 2],
    numbers: [u32; 2],
    /// The index of the number that is changed to the other one.
    adjusted_index: usize,
}

impl Conflict {
    /// Returns the word whose number is changed, and its new number.
    fn adjustment(&self) -> (&'static str, u32) {
        (
            self.words[self.adjusted_index],
            self.numbers[1 - self.adjusted_index],
        )
    }
}

impl fmt::Display for Conflict {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let [less, more] = self.words;
        let [low, high] = self.numbers;
        write!(f, "{less} {low} is more than {more} {high}")
    }
}
