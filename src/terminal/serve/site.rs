//! A web server for the files of a tar archive.

use std::collections::BTreeMap;
use std::io::{self, Read as _};
use std::net::Ipv4Addr;

use tiny_http::{Header, Method, Request, Response, Server};

/// The files of a site, by their path in an address.
pub(super) struct Site(BTreeMap<String, Vec<u8>>);

/// Opens a port that only this machine can reach.
pub(super) fn listen(port: u16) -> Result<Server, String> {
    Server::http((Ipv4Addr::LOCALHOST, port))
        .map_err(|e| format!("port {port} cannot be used: {e}; try --port 0 for a free one"))
}

impl Site {
    pub(super) fn unpack(packed: &[u8]) -> io::Result<Self> {
        let mut files = BTreeMap::new();
        for entry in tar::Archive::new(packed).entries()? {
            let mut entry = entry?;
            if entry.header().entry_type().is_file() {
                let name = String::from_utf8_lossy(&entry.path_bytes()).into_owned();
                let body = files
                    .entry(name.trim_start_matches("./").to_owned())
                    .or_default();
                entry.read_to_end(body)?;
            }
        }
        Ok(Self(files))
    }

    /// Answers requests until the server is stopped.
    pub(super) fn answer_all(&self, server: &Server) {
        std::thread::scope(|scope| {
            for request in server.incoming_requests() {
                // A connection that is slow or breaks concerns only its browser.
                scope.spawn(|| self.answer(request).ok());
            }
        });
    }

    fn answer(&self, request: Request) -> io::Result<()> {
        let path = request.url().split('?').next().unwrap_or_default();
        let name = match path.trim_start_matches('/') {
            "" => "index.html",
            name => name,
        };
        let (status, kind, body): (u16, _, &[u8]) = match (request.method(), self.0.get(name)) {
            (Method::Get | Method::Head, Some(body)) => (200, content_type(name), body),
            (Method::Get | Method::Head, None) => (404, "text/plain", b"There is no such file.\n"),
            _ => (405, "text/plain", b"Only GET works here.\n"),
        };
        let headers = [("Content-Type", kind), ("Cache-Control", "no-cache")]
            .map(|(name, value)| Header::from_bytes(name, value).expect("BUG: these are ASCII"));
        let response = Response::new(status.into(), headers.into(), body, Some(body.len()), None);
        request.respond(response)
    }
}

/// Returns the type of a file by its ending.
fn content_type(name: &str) -> &'static str {
    match name.rsplit('.').next().unwrap_or_default() {
        "html" => "text/html; charset=utf-8",
        "js" => "text/javascript; charset=utf-8",
        "css" => "text/css; charset=utf-8",
        "wasm" => "application/wasm",
        "svg" => "image/svg+xml",
        "png" => "image/png",
        "webp" => "image/webp",
        "woff2" => "font/woff2",
        "txt" => "text/plain; charset=utf-8",
        _ => "application/octet-stream",
    }
}

#[cfg(test)]
mod tests {
    use std::io::Write as _;
    use std::net::TcpStream;

    use super::*;

    /// A tar file with a folder, a page, and a file whose name is longer than a header's field.
    fn packed(long_name: &str) -> Vec<u8> {
        let mut archive = tar::Builder::new(Vec::new());
        for (name, kind, body) in [
            ("docs/", tar::EntryType::Directory, &b""[..]),
            ("./index.html", tar::EntryType::Regular, b"<p>Hello"),
            (long_name, tar::EntryType::Regular, b"\0asm"),
        ] {
            let mut header = tar::Header::new_ustar();
            header.set_entry_type(kind);
            header.set_size(body.len() as u64);
            archive.append_data(&mut header, name, body).expect(name);
        }
        archive.into_inner().expect("an archive")
    }

    #[test]
    fn requests_are_answered_from_the_packed_site() {
        let long_name = format!("{}/page.wasm", "folder".repeat(20));
        let site = Site::unpack(&packed(&long_name)).expect("a site");
        let server = listen(0).expect("a free port");
        let address = server.server_addr().to_ip().expect("an address");
        assert!(address.ip().is_loopback(), "{address}");
        assert!(listen(address.port()).is_err_and(|why| why.contains("try --port 0")));

        let ask = |request: &str| -> io::Result<String> {
            let mut connection = TcpStream::connect(address)?;
            write!(
                connection,
                "{request} HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n"
            )?;
            io::read_to_string(connection)
        };
        let cases = [
            ("GET /", "200", "text/html", "\r\n<p>Hello"),
            (
                "GET /index.html?embed=1",
                "200",
                "Content-Length: 8\r\n",
                "\r\n<p>Hello",
            ),
            ("HEAD /", "200", "no-cache", "\r\n\r\n"),
            (
                &format!("GET /{long_name}"),
                "200",
                "application/wasm",
                "\0asm",
            ),
            (
                "GET /docs/",
                "404",
                "text/plain",
                "There is no such file.\n",
            ),
            (
                "GET /../Cargo.toml",
                "404",
                "text/plain",
                "There is no such file.\n",
            ),
            ("POST /", "405", "text/plain", "Only GET works here.\n"),
        ];
        let answers = std::thread::scope(|scope| {
            scope.spawn(|| site.answer_all(&server));
            let answers = cases.map(|(request, ..)| ask(request));
            server.unblock();
            answers
        });

        for ((request, status, header, end), answer) in cases.into_iter().zip(answers) {
            let answer = answer.expect(request);
            let is_right = answer.starts_with(&format!("HTTP/1.1 {status} "))
                && answer.contains(header)
                && answer.ends_with(end);
            assert!(is_right, "{request}: {answer:.300}");
        }
    }
}
