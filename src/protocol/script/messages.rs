//! The exercise's messages as a script receives and sends them.

use rhai::{Dynamic, Map};

use super::engine::{Mistake, Outgoing, Program};
use super::json::Json;
use super::values::{described, integer, port_of, to_json};
use crate::base::text::quoted;
use crate::directory::Directory;
use crate::message::{CustomPacket, Message, NodeId, VERSION_MAX, WireMessage};
use crate::protocol::Context;

/// The fields of a rumor, in the order of a map.
const FIELDS: [&str; 6] = ["address", "payload", "port", "ttl", "uuid", "version"];
/// The most bytes of a message, as JSON.
const MESSAGE_BYTES_MAX: usize = 250_000;

/// A message that a script has sent: a rumor, or data in any shape.
pub(super) enum Content {
    Rumor(Message),
    Data(CustomPacket),
}

/// Returns a rumor as the message of the exercise.
pub(super) fn of_message(message: &Message, directory: &Directory, program: &Program) -> Dynamic {
    let wire = directory.write_out(message);
    thread_local! {
        /// Copying a map is quicker than making one.
        static BLANK: Map = FIELDS.iter().map(|&key| (key.into(), Dynamic::UNIT)).collect();
    }
    let values = [
        program.shared(&wire.address),
        program.shared(&wire.payload),
        program.shared(&wire.port.to_string()),
        i64::from(wire.ttl).into(),
        program.shared(&wire.uuid),
        integer(wire.version),
    ];
    let mut map = BLANK.with(Map::clone);
    for (field, value) in map.values_mut().zip(values) {
        *field = value;
    }
    Dynamic::from_map(map)
}

/// Returns a message that a script has sent, ready for the network. `latest` is the rumor that it sent before: most scripts send the
/// same to many.
pub(super) fn prepared<'a>(
    outgoing: &'a Outgoing,
    latest: &mut Option<(&'a Dynamic, Message)>,
    cx: &Context<'_>,
) -> Result<(NodeId, Content), Mistake> {
    let Outgoing { to, message, place } = outgoing;
    let wrong = |sentence: String| Mistake {
        place: *place,
        sentence,
    };
    let Some(port) = port_of(to) else {
        return Err(no_receiver(outgoing));
    };
    let to = cx.around.directory.at_port(port);
    if to == cx.me.id() {
        return Err(wrong("a node cannot send to itself".to_owned()));
    }
    let rumor = match latest {
        Some((other, rumor)) if is_copy(message, other) => Some(*rumor),
        _ => sent_message(message, cx.around.directory).map_err(wrong)?,
    };
    *latest = rumor.map(|rumor| (message, rumor));
    if let Some(rumor) = rumor {
        return Ok((to, Content::Rumor(rumor)));
    }
    let kind = message
        .read_lock::<Map>()
        .and_then(|map| Some(to_json(map.get("kind")?)));
    let name: String = kind
        .as_ref()
        .and_then(serde_json::Value::as_str)
        .unwrap_or("data")
        .chars()
        .take(24)
        .collect();
    let packet = CustomPacket::new(&name)
        .with_data(serde_json::to_vec(&Json::of(message)).unwrap_or_default());
    if packet.data.len() > MESSAGE_BYTES_MAX {
        let most = MESSAGE_BYTES_MAX / 1_000;
        return Err(wrong(format!("a message has at most {most} kB")));
    }
    Ok((to, Content::Data(packet)))
}

/// Returns the mistake of a call of `send` whose first argument is no port.
pub(super) fn no_receiver(Outgoing { to, message, place }: &Outgoing) -> Mistake {
    let sentence = if port_of(message).is_some() {
        "the arguments of send are swapped; the peer comes first and the message second, like send(peer, m)".to_owned()
    } else {
        let to = described(to);
        format!("the function send needs the port of a peer, like \"8002\", not {to}")
    };
    Mistake {
        place: *place,
        sentence,
    }
}

/// Returns a warning if a rumor has a field that does not travel.
pub(super) fn lost_field(Outgoing { message, place, .. }: &Outgoing) -> Option<Mistake> {
    let map = message.as_map_ref().ok()?;
    let field = map.keys().find(|key| !FIELDS.contains(&key.as_str()))?;
    let sentence = format!(
        "the field {field:.40} is not sent, because a message with a payload has only the fields of the exercise; \
         rename payload to send others"
    );
    Some(Mistake::new(*place, &sentence))
}

/// Returns the rumor that a script has sent; `None` if its value has another shape, which a protocol may invent.
///
/// # Errors
/// Returns what is wrong with the message.
fn sent_message(value: &Dynamic, directory: &Directory) -> Result<Option<Message>, String> {
    let map = value.as_map_ref().ok();
    let Some(map) = map.filter(|map| map.contains_key("payload")) else {
        return Ok(None);
    };
    let get = |key: &str| {
        let value = map.get(key).filter(|value| !value.is_unit());
        value.ok_or_else(|| format!("the message has no {key}"))
    };
    let count = |key: &str, most: u64| {
        let value = get(key)?;
        match value.as_int().map(u64::try_from) {
            Ok(Ok(number)) if number <= most => Ok(number),
            _ => Err(format!(
                "the field {key} is {}, but must be a number from 0 to {most}",
                described(value)
            )),
        }
    };
    let port = get("port")?;
    let wrong = || {
        format!(
            "the field port is {}, but must be like \"8001\"",
            described(port)
        )
    };
    let port = port_of(port).ok_or_else(wrong)?;
    let wire = WireMessage {
        payload: get("payload")?.to_string(),
        uuid: get("uuid")?.to_string(),
        address: String::new(),
        port,
        version: count("version", VERSION_MAX)?,
        ttl: u8::try_from(count("ttl", u8::MAX.into())?).unwrap_or(u8::MAX),
    };
    let Some(book) = directory.find_book(&wire.payload) else {
        let title = quoted(&wire.payload);
        return Err(format!("nobody in this room knows a book called {title}"));
    };
    Ok(Some(Message {
        uuid: wire.identity(),
        origin: directory.at_port(port),
        version: wire.version,
        ttl: wire.ttl,
        book,
    }))
}

/// Returns whether two messages are equal and consist of numbers and texts.
fn is_copy(message: &Dynamic, other: &Dynamic) -> bool {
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
