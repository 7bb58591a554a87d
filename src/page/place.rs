//! The five places of the page.

/// A page that the header links to.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Place {
    /// The room with all its controls.
    #[default]
    Playground,
    /// Lessons and real failures.
    Learn,
    /// The editor for a protocol, beside the room.
    Write,
    /// The check of a configuration.
    Check,
    /// Sweeps, comparisons and published results.
    Experiments,
}

impl Place {
    /// All places, in the order of the header.
    pub(crate) const ALL: [Self; 5] = [
        Self::Playground,
        Self::Learn,
        Self::Write,
        Self::Check,
        Self::Experiments,
    ];

    pub(crate) fn label(self) -> &'static str {
        match self {
            Self::Playground => "Playground",
            Self::Learn => "Learn",
            Self::Write => "Write",
            Self::Check => "Check",
            Self::Experiments => "Experiments",
        }
    }

    /// Returns whether it shows the run.
    pub(crate) fn has_room(self) -> bool {
        matches!(self, Self::Playground | Self::Write)
    }
}

/// Returns whether an address, as a browser writes it, leads to the device on which it is opened.
pub(crate) fn is_local(address: &str) -> bool {
    let host_and_port = address.split('/').nth(2).unwrap_or_default();
    let host = host_and_port.split(':').next().unwrap_or_default();
    let is_loopback =
        host.starts_with("127.") && host.ends_with(|last: char| last.is_ascii_digit());

    is_loopback
        || host == "0.0.0.0"
        || host.rsplit('.').next() == Some("localhost")
        || host_and_port.starts_with("[::1]")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_addresses_of_this_device_are_local() {
        let is_local = |host| is_local(&format!("http://{host}/localhost/?learn"));
        assert_eq!(
            [
                "127.0.0.1:8080",
                "localhost",
                "app.localhost:80",
                "[::1]:8080",
                "0.0.0.0"
            ]
            .map(is_local),
            [true; 5]
        );
        assert_eq!(
            ["192.0.2.7:8080", "127.example.org", "localhost.example.org"].map(is_local),
            [false; 3]
        );
    }
}
