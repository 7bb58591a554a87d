//! The reference protocol of a script: the built-in protocol whose random draws and way of learning peers it shares, so that their runs can
//! be compared.

use super::tokens::Tokens;
use super::variables::Variables;
use super::{Mistake, SCRIPT_START};

use crate::protocol::Dissemination;

/// The constant that names the reference protocol.
const SAME_AS_CONSTANT: &str = "SAME_AS";
/// Without that constant, the script's own name selects the reference protocol, but only among this many at the start of the list. Shared
/// runs depend on that, and on other names having no effect.
const PROTOCOLS_SELECTED_BY_NAME: usize = 13;

/// Returns the number of a script's reference protocol, after its constants are defined.
pub(super) fn find(
    name: &str,
    variables: &Variables,
    tokens: &Tokens<'_>,
    warnings: &mut Vec<Mistake>,
) -> Option<u8> {
    let number_of = |name: &str| {
        Dissemination::ALL
            .iter()
            .position(|protocol| protocol.name == name)
    };

    let Some(constant) = variables.constant(SAME_AS_CONSTANT) else {
        let number = number_of(name).filter(|number| *number < PROTOCOLS_SELECTED_BY_NAME)?;
        let sentence = format!(
            "the name {name} gives this script the random draws of that protocol, so another name gives another run; \
             write const {SAME_AS_CONSTANT} = \"{name}\"; to keep them, or const {SAME_AS_CONSTANT} = \"\"; to do without"
        );
        warnings.push(Mistake::new(SCRIPT_START, &sentence));
        return u8::try_from(number).ok();
    };
    let protocol_name = constant.to_string();
    let number = number_of(&protocol_name);
    if number.is_none() && !protocol_name.is_empty() {
        let declaration = tokens
            .declared_names("const")
            .find(|token| token.text == SAME_AS_CONSTANT);
        let sentence = format!(
            "the constant {SAME_AS_CONSTANT} has no effect: it needs a built-in protocol that spreads news, like \"flooding\""
        );
        warnings.push(Mistake::new(
            declaration.map_or(SCRIPT_START, |token| token.place),
            &sentence,
        ));
    }
    u8::try_from(number?).ok()
}
