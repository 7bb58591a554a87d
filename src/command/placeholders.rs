//! The words in capitals that stand for values in the forms of commands, such as WHOM and WHERE.

/// Each placeholder that does not explain itself, with what can stand in its place.
#[rustfmt::skip]
pub(crate) const PLACEHOLDERS: [(&str, &str); 7] = [
    ("NODE", "a name, a port or name:port; where it makes sense also several, like 8001..8025,ada"),
    ("WHOM", "one node, several like 8001..8025,ada, or all"),
    ("WHERE", "the links that the setting is for: ada -> tod, ada <-> tod, from ada or to ada; without it, all links. The most specific \
        setting applies: that of one link, then of its sender, then of its receiver. To remove a setting, give it the value default"),
    ("TIME", "a number with a unit: 500ms, 2.5s or 3m"),
    ("SHARE", "10%, 0.5% or 200ppm"),
    ("BYTES", "a number with a unit: 800B, 64kB or 1.5MB"),
    ("RATE", "1/s, 6/min or 20/h"),
];
