//! The built-in twin of a script: the protocol whose random draws and whose way of learning peers it shares, so that their runs can be
//! compared.

use super::Mistake;
use super::tokens::Tokens;
use super::variables::Variables;
use crate::message::Place;
use crate::protocol::Dissemination;

/// The constant that names the twin.
const SAME_AS: &str = "SAME_AS";
/// Without that constant, a script with the name of one of the first so many protocols is its twin. Shared runs depend on that, and on
/// other names having no effect.
const NAMES_WITH_EFFECT: usize = 13;

/// Returns the number of a script's twin, after its constants are defined.
pub(super) fn find(
    name: &str,
    variables: &Variables,
    tokens: &Tokens<'_>,
    warnings: &mut Vec<Mistake>,
) -> Option<u8> {
    let number_of = |name: &str| {
        Dissemination::ALL
            .iter()
            .position(|about| about.name == name)
    };
    let start = Place { line: 1, column: 1 };
    let Some(constant) = variables.constant(SAME_AS) else {
        let number = number_of(name).filter(|number| *number < NAMES_WITH_EFFECT)?;
        let sentence = format!(
            "the name {name} gives this script the random draws of that protocol, so another name gives another run; \
             write const {SAME_AS} = \"{name}\"; to keep them, or const {SAME_AS} = \"\"; to do without"
        );
        warnings.push(Mistake::new(start, &sentence));
        return u8::try_from(number).ok();
    };
    let twin = constant.to_string();
    let number = number_of(&twin);
    if number.is_none() && !twin.is_empty() {
        let declared = tokens.declared("const").find(|token| token.text == SAME_AS);
        let sentence = format!(
            "the constant {SAME_AS} has no effect: it needs a built-in protocol that spreads news, like \"flooding\""
        );
        warnings.push(Mistake::new(
            declared.map_or(start, |token| token.place),
            &sentence,
        ));
    }
    u8::try_from(number?).ok()
}
