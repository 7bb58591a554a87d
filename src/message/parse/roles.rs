//! The names by which people call the fields of a message.

/// The meaning of a field.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Role {
    Uuid,
    Address,
    Port,
    Version,
    Ttl,
    Payload,
}

/// The fields of a message: the exercise's name, an example of the value, and other names.
#[rustfmt::skip]
pub(super) const ROLES: [(Role, &str, &str, &str); 6] = [
    (Role::Uuid, "uuid", "\"asdijfaojf3232\"", "id uid guid messageid msgid messageuuid"),
    (Role::Address, "address", "\"196.18.1.0\"", "addr ip ipaddress ipaddr host hostname"),
    (Role::Port, "port", "\"80\"", "portnumber"),
    (Role::Version, "version", "3", "ver v versionnumber"),
    (Role::Ttl, "ttl", "4", "timetolive"),
    (Role::Payload, "payload", "\"gatsby\"", "book title bookname booktitle \
        favourite favorite favouritebook favoritebook"),
];

/// Names for the origin of a message. A name comes before those with which it begins.
#[rustfmt::skip]
pub(super) const ORIGINATOR: [&str; 6] = ["originator", "originating", "origin", "sender", "source", "from"];

impl Role {
    /// Returns the exercise's name of the field.
    pub(super) fn name(self) -> &'static str {
        ROLES[self as usize].1
    }
}

pub(super) fn normalized(name: &str) -> String {
    let letters = name.chars().filter(|c| c.is_alphanumeric());
    letters.collect::<String>().to_lowercase()
}

/// Returns the meaning of a field name, and whether it is the exercise's name apart from its spelling.
pub(super) fn role(name: &str) -> Option<(Role, bool)> {
    let normalized = normalized(name);
    if let Some((role, ..)) = ROLES.iter().find(|(_, usual, ..)| *usual == normalized) {
        return Some((*role, true));
    }
    let of_origin = ORIGINATOR
        .iter()
        .find_map(|word| normalized.strip_prefix(word));
    let of_origin = of_origin.filter(|rest| !rest.is_empty());
    let word = of_origin.unwrap_or(&normalized);
    let mut roles = ROLES.iter();
    let known = roles.find(|(_, usual, _, others)| {
        others.split(' ').any(|other| other == word) || of_origin.is_some() && *usual == word
    });
    known.map(|(role, ..)| (*role, false))
}
