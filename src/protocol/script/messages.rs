//! Converts messages between the values of a script and the network: rumors, with the six fields of the classic exercise, and data of any
//! shape.

use rhai::{Dynamic, Map};

use super::engine::{Program, UncheckedMessage, invalid_receiver_mistake};
use super::json::{AsJson, Purpose};
use super::mistake::Diagnostic;
use super::values::{describe_for_error, integer, port_of, to_json};
use crate::base::text::quoted;
use crate::message::directory::Directory;
use crate::message::{CustomPacket, Message, NodeId, VERSION_MAX, WireMessage};
use crate::protocol::Context;

/// The fields of a rumor, in alphabetical order, as a map keeps them.
const RUMOR_FIELDS: [&str; 6] = ["address", "payload", "port", "ttl", "uuid", "version"];
/// The most bytes of a message, as JSON.
const MESSAGE_BYTES_MAX: usize = 250_000;

/// A message that a script has sent: a rumor, or data in any shape.
pub(super) enum MessageContent {
    Rumor(Message),
    Data(CustomPacket),
}

/// Returns a rumor as the map that `on_message` gets.
pub(super) fn rumor_to_map(rumor: &Message, directory: &Directory, program: &Program) -> Dynamic {
    let wire = directory.write_out(rumor);
    thread_local! {
        /// Copying a map is quicker than making one.
        static BLANK_RUMOR: Map = RUMOR_FIELDS.iter().map(|&key| (key.into(), Dynamic::UNIT)).collect();
    }
    // In the order of `RUMOR_FIELDS`.
    let values = [
        program.intern(&wire.address),
        program.intern(&wire.payload),
        program.intern(&wire.port.to_string()),
        i64::from(wire.ttl).into(),
        program.intern(&wire.uuid),
        integer(wire.version),
    ];
    let mut map = BLANK_RUMOR.with(Map::clone);
    for (field, value) in map.values_mut().zip(values) {
        *field = value;
    }
    Dynamic::from_map(map)
}

/// Converts a script's call of `send` into a message for the network. `conversion_cache` holds the previous rumor, because most scripts
/// send the same one to many peers.
pub(super) fn prepare_message<'a>(
    unchecked: &'a UncheckedMessage,
    conversion_cache: &mut Option<(&'a Dynamic, Message)>,
    program: &Program,
    cx: &Context<'_>,
) -> Result<(NodeId, MessageContent), Diagnostic> {
    let UncheckedMessage { to, message, place } = unchecked;
    let mistake_here = |sentence: String| Diagnostic::verbatim(*place, sentence);
    let Some(port) = port_of(to) else {
        return Err(invalid_receiver_mistake(unchecked));
    };
    let Some(to) = receiver_at(port, cx) else {
        return Err(mistake_here("a node cannot send to itself".to_owned()));
    };
    let rumor = match conversion_cache {
        Some((cached_value, rumor)) if are_equal_flat_maps(message, cached_value) => Some(*rumor),
        // A script with a question spreads no books, so it may have a `payload` of its own.
        _ if program.question().is_some() => {
            read_rumor(message, cx.env.directory).unwrap_or_default()
        }
        _ => read_rumor(message, cx.env.directory).map_err(mistake_here)?,
    };
    *conversion_cache = rumor.map(|rumor| (message, rumor));
    if let Some(rumor) = rumor {
        return Ok((to, MessageContent::Rumor(rumor)));
    }
    let kind = message
        .read_lock::<Map>()
        .and_then(|map| Some(to_json(map.get("kind")?)));
    let packet_name: String = kind
        .as_ref()
        .and_then(serde_json::Value::as_str)
        .unwrap_or(CustomPacket::UNNAMED)
        .chars()
        .take(CustomPacket::LABEL_CHARS_MAX)
        .collect();
    let data =
        serde_json::to_vec(&AsJson::for_purpose(message, Purpose::Send)).map_err(|number| {
            mistake_here(format!(
                "this message has {number}, which cannot be sent; is something divided by 0?"
            ))
        })?;
    let packet = CustomPacket::new(&packet_name).with_data(data);
    if packet.data.len() > MESSAGE_BYTES_MAX {
        let kilobytes_max = MESSAGE_BYTES_MAX / 1_000;
        return Err(mistake_here(format!(
            "a message has at most {kilobytes_max} kB"
        )));
    }
    Ok((to, MessageContent::Data(packet)))
}

/// Returns the node that a script means by a port; `None` if that is the sender itself.
fn receiver_at(port: u16, cx: &Context<'_>) -> Option<NodeId> {
    let latest = cx.env.directory.at_port(port);
    if latest != cx.me.id() {
        return Some(latest);
    }

    // `this.peers` has the sender's own port if a removed peer had that port before.
    let mut peers = cx.pool().iter().copied();
    peers.find(|peer| *peer != latest && peer.port() == Some(port))
}

/// Returns a warning if a rumor has an extra field, which is not sent.
pub(super) fn extra_field_warning(
    UncheckedMessage { message, place, .. }: &UncheckedMessage,
) -> Option<Diagnostic> {
    let map = message.as_map_ref().ok()?;
    let field = map
        .keys()
        .find(|key| !RUMOR_FIELDS.contains(&key.as_str()))?;
    let sentence = format!(
        "the field {field:.40} is not sent, because a message with a payload has only the fields of the exercise; \
         rename payload to send others"
    );
    Some(Diagnostic::new(*place, &sentence))
}

/// Reads the rumor in a value that a script has sent; `None` if the value has another shape, which a protocol may invent.
///
/// # Errors
/// Returns what is wrong with the message.
fn read_rumor(value: &Dynamic, directory: &Directory) -> Result<Option<Message>, String> {
    let map = value.as_map_ref().ok();
    let Some(map) = map.filter(|map| map.contains_key("payload")) else {
        return Ok(None);
    };
    let required_field = |key: &str| {
        let value = map.get(key).filter(|value| !value.is_unit());
        value.ok_or_else(|| format!("the message has no {key}, which one with a payload needs; add it, or rename payload"))
    };
    let number_field = |key: &str, max: u64| {
        let value = required_field(key)?;
        match value.as_int().map(u64::try_from) {
            Ok(Ok(number)) if number <= max => Ok(number),
            _ => Err(format!(
                "the field {key} is {}, but must be a number from 0 to {max}",
                describe_for_error(value)
            )),
        }
    };
    let port = required_field("port")?;
    let invalid_port = || {
        format!(
            "the field port is {}, but must be like \"8001\"",
            describe_for_error(port)
        )
    };
    let port = port_of(port).ok_or_else(invalid_port)?;
    let wire = WireMessage {
        payload: required_field("payload")?.to_string(),
        uuid: required_field("uuid")?.to_string(),
        address: String::new(),
        port,
        version: number_field("version", VERSION_MAX)?,
        ttl: u8::try_from(number_field("ttl", u8::MAX.into())?).unwrap_or(u8::MAX),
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

/// Returns whether two messages are equal maps of numbers and texts.
fn are_equal_flat_maps(left: &Dynamic, right: &Dynamic) -> bool {
    let (Ok(left), Ok(right)) = (left.as_map_ref(), right.as_map_ref()) else {
        return false;
    };
    let mut fields = left.iter().zip(right.iter());
    left.len() == right.len()
        && fields.all(|((left_key, left), (right_key, right))| {
            left_key == right_key && are_equal_scalars(left, right)
        })
}

/// Returns whether two values are the same text or the same number.
fn are_equal_scalars(left: &Dynamic, right: &Dynamic) -> bool {
    match (
        left.as_immutable_string_ref(),
        right.as_immutable_string_ref(),
    ) {
        (Ok(left), Ok(right)) => left.ptr_eq(&right) || **left == **right,
        _ => left
            .as_int()
            .is_ok_and(|number| right.as_int() == Ok(number)),
    }
}

#[cfg(test)]
mod tests {
    use crate::Room;
    use crate::analysis::narration::Narrator;
    use crate::message::Packet;

    #[test]
    fn a_type_is_shown_and_leaves_the_packet_as_it_is() {
        for (message, name, shown) in [
            (r#"#{ type: "ping" }"#, "data", "ping"),
            (r#"#{ type: "ping", kind: "ack" }"#, "ack", "ack"),
            (r#"#{ type: [], body: #{ type: "ping" } }"#, "data", "data"),
            (r#"["ping"]"#, "data", "data"),
        ] {
            let mut room = Room::new(1);
            let script = format!("fn on_start(book) {{ send(random_peer(), {message}); }}");
            room.tell(&format!(
                "latency 9s\nnew 2\nscript mine\n```\n{script}\n```\nrun 5s"
            ))
            .expect(message);
            let packet = &room
                .network()
                .flights_unsorted()
                .next()
                .expect(message)
                .packet;
            assert!(matches!(packet, Packet::Custom(_, it) if it.name == name));
            assert_eq!(Narrator::of(&room).gist(packet), shown);
        }
    }
}
