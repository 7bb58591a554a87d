//! The page, served by the program itself.

use std::collections::BTreeMap;
use std::io::{BufRead as _, BufReader, Read as _, Write as _};
use std::net::{Ipv4Addr, TcpListener, TcpStream};
use std::time::Duration;

use super::output::{check_printed, print};

/// The built site as a tar file. `make package` puts it there.
#[cfg(feature = "site")]
const SITE: &[u8] = include_bytes!(env!(
    "WATERCOOLER_SITE",
    "the feature site needs a packed site; make package builds both"
));
/// Other builds contain no site.
#[cfg(not(feature = "site"))]
const SITE: &[u8] = &[];

/// Files by name.
type Files = BTreeMap<&'static str, &'static [u8]>;

/// The size of a tar file's blocks.
const BLOCK: usize = 512;
/// The most bytes of a request.
const REQUEST_MAX: u64 = 64_000;
/// The longest time to wait for a request.
const PATIENCE: Duration = Duration::from_secs(10);

/// Serves the page on this machine until the program is stopped.
///
/// # Errors
/// One sentence if the program does not contain the page, or the port is taken.
pub(super) fn serve(port: u16) -> Result<bool, String> {
    let files = files(SITE);
    if files.is_empty() {
        return Err(
            "this build does not contain the page; in a clone of the source, make serve opens it, and make package \
             builds a command with the page in it"
                .to_owned(),
        );
    }
    let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, port));
    let listener = listener
        .map_err(|e| format!("port {port} cannot be used: {e}; try --port 0 for a free one"))?;
    let address = listener.local_addr().map_err(|e| e.to_string())?;
    print(&format!("http://{address}/   (Ctrl+C stops it)\n"));
    check_printed()?;
    std::thread::scope(|scope| {
        for connection in listener.incoming().flatten() {
            // A connection that breaks concerns only its browser.
            scope.spawn(|| answer(connection, &files).ok());
        }
    });
    Ok(true)
}

/// Reads a request and answers it.
fn answer(mut connection: TcpStream, files: &Files) -> std::io::Result<()> {
    connection.set_read_timeout(Some(PATIENCE))?;
    let mut reader = BufReader::new(connection.try_clone()?.take(REQUEST_MAX));
    let mut request = String::new();
    reader.read_line(&mut request)?;
    let mut line = String::new();
    while reader.read_line(&mut line)? > 0 && !line.trim().is_empty() {
        line.clear();
    }
    let (head, body) = response(&request, files);
    connection.write_all(head.as_bytes())?;
    connection.write_all(body)
}

/// Returns the head and the body of the response to the first line of a request.
fn response(request: &str, files: &Files) -> (String, &'static [u8]) {
    let mut words = request.split_whitespace();
    let method = words.next().unwrap_or_default();
    let target = words.next().unwrap_or_default();
    let path = target.split(['?', '#']).next().unwrap_or_default();
    let name = match path.trim_start_matches('/') {
        "" => "index.html",
        name => name,
    };
    let (status, kind, body) = match (method, files.get(name)) {
        ("GET" | "HEAD", Some(body)) => ("200 OK", content_type(name), *body),
        ("GET" | "HEAD", None) => (
            "404 Not Found",
            "text/plain",
            &b"There is no such file.\n"[..],
        ),
        _ => (
            "405 Method Not Allowed",
            "text/plain",
            &b"Only GET works here.\n"[..],
        ),
    };
    let head = format!(
        "HTTP/1.1 {status}\r\nContent-Type: {kind}\r\nContent-Length: {}\r\nCache-Control: no-cache\r\nConnection: close\r\n\r\n",
        body.len()
    );
    (head, if method == "HEAD" { &[] } else { body })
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

/// Returns the files in a tar file (format ustar).
fn files(mut tar: &'static [u8]) -> Files {
    let mut files = Files::new();
    while tar.len() >= BLOCK && tar[0] != 0 {
        let text = |from: usize, length: usize| {
            let field = &tar[from..from + length];
            let field = field.split(|byte| *byte == 0).next().unwrap_or_default();
            std::str::from_utf8(field).unwrap_or_default().trim()
        };
        let size = usize::from_str_radix(text(124, 12), 8).unwrap_or_default();
        let name = text(0, 100);
        let is_file = matches!(tar[156], b'0' | 0);
        let Some(body) = tar.get(BLOCK..BLOCK + size) else {
            break;
        };
        if is_file {
            files.insert(name.trim_start_matches("./"), body);
        }
        tar = tar
            .get(BLOCK + size.next_multiple_of(BLOCK)..)
            .unwrap_or_default();
    }
    files
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A tar file with a folder and a page.
    fn packed() -> &'static [u8] {
        let mut tar = Vec::new();
        for (name, kind, body) in [("./", b'5', ""), ("./index.html", b'0', "<p>Hello")] {
            let mut head = vec![0; BLOCK];
            head[..name.len()].copy_from_slice(name.as_bytes());
            head[124..135].copy_from_slice(format!("{:011o}", body.len()).as_bytes());
            head[156] = kind;
            tar.extend(head);
            tar.extend(body.as_bytes());
            tar.resize(tar.len().next_multiple_of(BLOCK), 0);
        }
        tar.resize(tar.len() + 2 * BLOCK, 0);
        tar.leak()
    }

    #[test]
    fn requests_are_answered_from_the_packed_site() {
        let files = files(packed());
        assert_eq!(files.keys().copied().collect::<Vec<_>>(), ["index.html"]);
        for (request, status, body) in [
            ("GET / HTTP/1.1", "200 OK", "<p>Hello"),
            ("GET /index.html?embed=1 HTTP/1.1", "200 OK", "<p>Hello"),
            ("HEAD / HTTP/1.1", "200 OK", ""),
            (
                "GET /../Cargo.toml HTTP/1.1",
                "404 Not Found",
                "There is no such file.\n",
            ),
            (
                "POST / HTTP/1.1",
                "405 Method Not Allowed",
                "Only GET works here.\n",
            ),
            ("", "405 Method Not Allowed", "Only GET works here.\n"),
        ] {
            let (head, found) = response(request, &files);
            assert!(
                head.starts_with(&format!("HTTP/1.1 {status}\r\n")),
                "{request}: {head}"
            );
            assert_eq!(found, body.as_bytes(), "{request}");
        }
        assert!(
            response("GET / HTTP/1.1", &files)
                .0
                .contains("Content-Length: 8\r\n"),
            "its length"
        );
    }
}
