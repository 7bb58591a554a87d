//! The exercise's messages as a script receives and sends them.

use rhai::{Dynamic, Map};

use super::engine::{Mistake, Program};
use super::values::{integer, port_of, said};
use crate::base::text::quoted;
use crate::directory::Directory;
use crate::message::{Message, Place, WireMessage};

/// Returns a rumor as the message of the exercise.
pub(super) fn of_message(message: &Message, directory: &Directory, program: &Program) -> Dynamic {
    let wire = directory.write_out(message);
    let fields: [(&str, Dynamic); 6] = [
        ("uuid", program.shared(&wire.uuid)),
        ("address", program.shared(&wire.address)),
        ("port", program.shared(&wire.port.to_string())),
        ("version", integer(wire.version)),
        ("ttl", i64::from(wire.ttl).into()),
        ("payload", program.shared(&wire.payload)),
    ];
    let fields = fields.into_iter().map(|(key, value)| (key.into(), value));
    fields.collect::<Map>().into()
}

/// Returns the rumor that a script has sent; `None` if its value has another shape, which a protocol may invent.
///
/// # Errors
/// Returns what is wrong with the message.
pub(super) fn sent_message(
    value: &Dynamic,
    place: Place,
    directory: &Directory,
) -> Result<Option<Message>, Mistake> {
    let wrong = |sentence: String| Mistake { place, sentence };
    let Some(map) = value
        .as_map_ref()
        .ok()
        .filter(|map| map.contains_key("payload"))
    else {
        return Ok(None);
    };
    let get = |key: &str| {
        let value = map.get(key).filter(|value| !value.is_unit());
        value.ok_or_else(|| wrong(format!("the message has no {key}")))
    };
    let count = |key: &str, most: u64| {
        let value = get(key)?;
        let number = value
            .as_int()
            .ok()
            .and_then(|number| u64::try_from(number).ok());
        let number = number.filter(|number| *number <= most);
        number.ok_or_else(|| {
            wrong(format!(
                "{key} is {}, but must be a number from 0 to {most}",
                said(value)
            ))
        })
    };
    let port = get("port")?;
    let port = port_of(port)
        .ok_or_else(|| wrong(format!("port is {}, but must be like \"8001\"", said(port))))?;
    let title = get("payload")?.to_string();
    let book = directory.find_book(&title);
    let uuid = get("uuid")?.to_string();
    let wire = WireMessage {
        uuid,
        address: String::new(),
        port,
        version: count("version", crate::message::VERSION_MAX)?,
        ttl: u8::try_from(count("ttl", u8::MAX.into())?).unwrap_or(u8::MAX),
        payload: title,
    };
    let book = book.ok_or_else(|| {
        wrong(format!(
            "nobody in this room knows a book called {}",
            quoted(&wire.payload)
        ))
    })?;
    Ok(Some(Message {
        uuid: wire.identity(),
        origin: directory.at_port(port),
        version: wire.version,
        ttl: wire.ttl,
        book,
    }))
}

/// Returns whether two messages are equal and consist of numbers and texts.
pub(super) fn is_copy(message: &Dynamic, other: &Dynamic) -> bool {
    let (Ok(message), Ok(other)) = (message.as_map_ref(), other.as_map_ref()) else {
        return false;
    };
    let is_same = |one: &Dynamic, other: &Dynamic| {
        let texts = (
            one.as_immutable_string_ref(),
            other.as_immutable_string_ref(),
        );
        match texts {
            (Ok(one), Ok(other)) => one.ptr_eq(&other) || **one == **other,
            _ => one.as_int().is_ok_and(|one| other.as_int() == Ok(one)),
        }
    };
    let mut fields = message.iter().zip(other.iter());
    message.len() == other.len()
        && fields.all(|((key, one), (theirs, other))| key == theirs && is_same(one, other))
}
