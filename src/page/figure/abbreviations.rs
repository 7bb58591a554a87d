//! Short forms of names that tell the people in a picture apart.

use crate::draw::people::initial;

/// Returns a different short form for each name: its initial, and where others share that, a later letter or else a number.
pub(super) fn of(names: &[&str]) -> Vec<String> {
    let initials: Vec<String> = names.iter().map(|name| initial(name)).collect();
    let mut taken: Vec<String> = Vec::with_capacity(names.len());
    for (name, first) in names.iter().zip(&initials) {
        let is_alone = initials.iter().filter(|other| *other == first).count() == 1;
        let letters = name
            .chars()
            .skip(1)
            .filter(|letter| letter.is_alphanumeric());
        let endings = letters
            .map(String::from)
            .chain((1..=names.len()).map(|number| number.to_string()));
        let mut longer = endings.map(|ending| format!("{first}{ending}"));
        let free = longer
            .find(|short| !taken.contains(short))
            .filter(|_| !is_alone);
        taken.push(free.unwrap_or_else(|| first.clone()));
    }
    taken
}

#[cfg(test)]
mod tests {
    #[test]
    fn people_with_the_same_initial_get_another_letter_or_a_number() {
        let names = ["ada", "sophie", "seymour", "sergey", "s", "se"];
        assert_eq!(super::of(&names), ["A", "So", "Se", "Sr", "S1", "S2"]);
    }
}
