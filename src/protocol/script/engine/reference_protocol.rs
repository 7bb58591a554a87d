//! The reference protocol of a script: the built-in protocol whose random draws and way of learning peers it shares, so that their runs can
//! be compared.

use super::variables::ConstantsAndCaptures;
use super::{Diagnostic, SCRIPT_START};
use crate::protocol::Dissemination;
use crate::protocol::script::tokens::Tokens;

/// The constant that names the reference protocol.
const SAME_AS_CONSTANT: &str = "SAME_AS";
/// Without that constant, the script's own name selects the reference protocol, but only among this many at the start of
/// [`Dissemination::ALL`]. Existing links and recordings depend on that, and on other names having no effect.
const NAME_SELECTABLE_PROTOCOL_COUNT: usize = 13;

/// Returns the index of a script's reference protocol in [`Dissemination::ALL`], after its constants are defined. Warns if the script's
/// name selects it, or if the constant names no protocol.
pub(super) fn resolve(
    script_name: &str,
    variables: &ConstantsAndCaptures,
    tokens: &Tokens<'_>,
    warnings: &mut Vec<Diagnostic>,
) -> Option<u8> {
    let index_of = |name: &str| {
        Dissemination::ALL
            .iter()
            .position(|protocol| protocol.name == name)
    };

    let Some(constant) = variables.constant(SAME_AS_CONSTANT) else {
        let index =
            index_of(script_name).filter(|index| *index < NAME_SELECTABLE_PROTOCOL_COUNT)?;
        let sentence = format!(
            "the name {script_name} gives this script the random draws of that protocol, so another name gives another run; \
             write const {SAME_AS_CONSTANT} = \"{script_name}\"; to keep them, or const {SAME_AS_CONSTANT} = \"\"; to do without"
        );
        warnings.push(Diagnostic::new(SCRIPT_START, &sentence));
        return u8::try_from(index).ok();
    };
    let protocol_name = constant.to_string();
    let index = index_of(&protocol_name);
    if index.is_none() && !protocol_name.is_empty() {
        let declaration = tokens
            .top_level_names("const")
            .find(|token| token.text == SAME_AS_CONSTANT);
        let sentence = format!(
            "the constant {SAME_AS_CONSTANT} has no effect: it needs a built-in protocol that spreads news, like \"flooding\""
        );
        warnings.push(Diagnostic::new(
            declaration.map_or(SCRIPT_START, |token| token.place),
            &sentence,
        ));
    }
    u8::try_from(index?).ok()
}
