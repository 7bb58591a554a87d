//! Parses topologies.

use super::reader::{Read, Reader};
use crate::base::text::nearest;
use crate::network::topology::Topology;

impl Reader<'_> {
    pub(super) fn topology(&mut self) -> Read<Topology> {
        let word = self.word(Topology::FORMS)?;
        let lower = self.lower(word.token.text());
        // A name may consist of two words: full mesh, small world.
        let both = match self.word_after(0).filter(|_| !self.is_exact) {
            Some(next) => format!("{lower} {}", self.lower(next)),
            None => String::new(),
        };
        let (written, name) = match Topology::called(&both) {
            name if name != both => {
                self.next += 1;
                (both.as_str(), name)
            }
            _ if self.is_exact => (word.token.text(), &*lower),
            _ => (word.token.text(), Topology::called(&lower)),
        };
        if Topology::NAMES.contains(&name) {
            self.note_taken(written, name);
        }
        // Those without a number have the same names in JSON.
        if let Ok(topology) = serde_json::from_value(name.into()) {
            return Ok(topology);
        }
        match name {
            "random" => {
                let what = "how many extra links each node has";
                let more = self.number(what, 1, Topology::RANDOM_MAX)?;
                Ok(Topology::Random(more))
            }
            "regular" => {
                let what = "how many links each node has";
                let degree = self.number(what, 1, Topology::REGULAR_MAX)?;
                Ok(Topology::Regular(degree))
            }
            "er" => self.share().map(Topology::ErdosRenyi),
            "ws" => {
                const MAX: u32 = Topology::NEAREST_MAX;
                let what = "how many nearest nodes each node knows";
                let nearest = self.value(what, |word| match word.parse() {
                    Ok(n) if (2..=MAX).contains(&n) && n % 2 == 0 => Ok(n),
                    _ => {
                        let range = format!("an even number from 2 to {MAX}");
                        Err(format!("{word} should be {what}, {range}"))
                    }
                })?;
                Ok(Topology::WattsStrogatz(nearest, self.share()?))
            }
            "ba" => {
                let what = "how many links each newcomer makes";
                let each = self.number(what, 1, Topology::RANDOM_MAX)?;
                Ok(Topology::BarabasiAlbert(each))
            }
            _ => {
                let text = word.token.text();
                let near = nearest(text, Topology::NAMES.into_iter());
                let near = near.map_or(String::new(), |near| format!("did you mean {near}? "));
                let all = Topology::FORMS;
                word.wrong(format!(
                    "there is no topology {text}; {near}there are {all}"
                ))
            }
        }
    }
}
