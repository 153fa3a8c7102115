//! Tests of the web server over loopback connections.

use super::*;
use clap::{Args, Command, FromArgMatches};
use std::assert_matches;
use std::fs;
use std::io::{Read, Write};
use std::net::TcpStream;

/// Sends a request, and returns the head and the body of the response.
fn request(server: &Server, line: &str, encodings: &str) -> (String, Vec<u8>) {
    request_with(server, line, &format!("Accept-Encoding: {encodings}"))
}

fn request_with(server: &Server, line: &str, headers: &str) -> (String, Vec<u8>) {
    let mut stream = TcpStream::connect(server.address().split('/').nth(2).unwrap()).unwrap();
    let text = format!("{line} HTTP/1.1\r\n{headers}\r\nConnection: close\r\n\r\n");
    stream.write_all(text.as_bytes()).unwrap();
    let mut head = Vec::new();
    stream.read_to_end(&mut head).unwrap();
    let body = head.split_off(head.windows(4).position(|bytes| bytes == b"\r\n\r\n").unwrap() + 4);
    (String::from_utf8(head).unwrap(), body)
}

fn etag(head: &str) -> &str {
    head.lines().find_map(|line| line.strip_prefix("etag: ")).unwrap()
}

fn options(line: &str) -> Options {
    let matches = Options::augment_args(Command::new("serve")).get_matches_from(line.split(' '));
    Options::from_arg_matches(&matches).unwrap()
}

#[test]
fn only_files_inside_the_folder_are_served() {
    let outer = tempfile::tempdir().unwrap();
    let (site, private) = (outer.path().join("site"), outer.path().join("private"));
    fs::create_dir_all(site.join("manual")).unwrap();
    fs::write(site.join("manual/index.html"), "manual").unwrap();
    fs::write(site.join("index.html"), "page").unwrap();
    fs::write(&private, "private").unwrap();
    let server = Server::local(Site::folder(site)).unwrap();
    for (line, status, expected) in [
        ("GET /?from=mail", "200", "page"),
        ("GET /manual/", "200", "manual"),
        ("GET /missing/", "404", ""),
        ("HEAD /", "200", ""),
        ("POST /", "405", ""),
        ("GET /missing", "404", ""),
        ("GET /../private", "404", ""),
        ("GET /%2e%2e/private", "404", ""),
        // On Windows, the temporary folder's path has the user's name, which may have a space.
        (&format!("GET /{}", private.display().to_string().replace(' ', "%20")), "404", ""),
    ] {
        let (head, body) = request(&server, line, "gzip");
        assert_eq!((&head[9..12], &body[..]), (status, expected.as_bytes()), "{line}");
    }
}

#[test]
fn a_site_without_the_manual_says_where_it_is() {
    let folder = tempfile::tempdir().unwrap();
    for site in [Site::memory([("index.html", "page")]), Site::folder(folder.path())] {
        let server = Server::local(site).unwrap();
        for path in ["/manual", "/manual/", "/manual/?search=term", "/manual/docs/teacher.html"] {
            let (head, body) = request(&server, &format!("GET {path}"), "gzip");
            assert!(head.starts_with("HTTP/1.1 404") && head.contains("text/plain"), "{head}");
            assert!(String::from_utf8(body).unwrap().contains("docs/README.md"), "{path}");
        }
        assert_eq!(request(&server, "GET /manuals", "gzip").1, b"");
    }
}

#[test]
fn a_site_with_the_manual_leads_to_it_and_never_denies_it() {
    let server = Server::local(Site::memory([("manual/index.html", "manual")])).unwrap();
    let (head, _) = request(&server, "GET /manual", "gzip");
    assert!(head.starts_with("HTTP/1.1 302") && head.contains("location: /manual/\r"), "{head}");
    let (head, body) = request(&server, "GET /manual/missing.html", "gzip");
    assert!(head.starts_with("HTTP/1.1 404") && body.is_empty(), "{head}");
}

#[test]
fn files_are_compressed_only_for_clients_that_accept_it() {
    let server = Server::local(Site::memory([("a.wasm", "old"), ("a.wasm", "code")])).unwrap();
    assert_eq!(request(&server, "GET /a.wasm", "br, gzip;q=0").1, b"code");
    let (head, body) = request(&server, "GET /a.wasm", "br, gzip;q=1.0");
    assert!(head.contains("application/wasm") && head.contains("content-encoding: gzip"), "{head}");
    assert_eq!(io::read_to_string(flate2::read::GzDecoder::new(&body[..])).unwrap(), "code");
}

#[test]
fn a_cached_file_is_not_sent_again_in_the_same_encoding() {
    let server = Server::local(Site::memory([("index.html", "page")])).unwrap();
    let [plain, gzip] = ["identity", "gzip"].map(|coding| request(&server, "GET /", coding).0);
    let (plain, gzip) = (etag(&plain), etag(&gzip));
    for (line, encoding, cached, status) in [
        ("GET /", "identity", plain, "304"),
        ("GET /", "gzip", gzip, "304"),
        ("HEAD /", "gzip", &format!("{plain}, W/{gzip}"), "304"),
        ("GET /", "gzip", "*", "304"),
        ("GET /", "gzip", plain, "200"),
        ("GET /", "identity", gzip, "200"),
        ("GET /missing", "gzip", "*", "404"),
    ] {
        let headers = format!("Accept-Encoding: {encoding}\r\nIf-None-Match: {cached}");
        let (head, body) = request_with(&server, line, &headers);
        assert_eq!((&head[9..12], body.is_empty()), (status, status != "200"), "{line} {headers}");
        if status != "404" {
            assert_eq!(etag(&head), if encoding == "gzip" { gzip } else { plain });
            assert!(head.contains("vary: accept-encoding") && head.contains("no-cache"), "{head}");
        }
    }
}

#[test]
fn a_file_that_changed_is_sent_again() {
    let folder = tempfile::tempdir().unwrap();
    let write = |text| fs::write(folder.path().join("index.html"), text).unwrap();
    write("old");
    let server = Server::local(Site::folder(folder.path())).unwrap();
    let cached = format!("If-None-Match: {}", etag(&request(&server, "GET /", "gzip").0));
    write("old");
    assert!(request_with(&server, "GET /", &cached).0.starts_with("HTTP/1.1 304"));
    write("new");
    assert_eq!(request_with(&server, "GET /", &cached).1, b"new");
}

#[test]
fn it_listens_on_loopback_and_names_a_port_in_use() {
    let listener = options("serve --port 0").listen().unwrap();
    let socket = listener.local_addr().unwrap();
    assert!(socket.ip().is_loopback());
    let second = options(&format!("serve --port {}", socket.port())).listen();
    assert_matches!(second, Err(HostError::PortInUse(port)) if port == socket.port());
    assert_eq!(url("0.0.0.0:80".parse().unwrap()), "http://127.0.0.1:80/");
}

#[test]
fn reserved_ports_are_passed_over_unless_one_was_asked_for() {
    let listen = |line, last_reserved| {
        options(line).listen_with(|port| {
            let is_reserved = (8000..=last_reserved).contains(&port);
            if is_reserved { Err(std::io::ErrorKind::PermissionDenied.into()) } else { Ok(port) }
        })
    };
    assert_eq!(listen("serve", 8082).unwrap(), 8083);
    assert_eq!(listen("serve", 8099).unwrap(), 0);
    assert_matches!(listen("serve --port 8080", 8082), Err(HostError::Listen { port: 8080, .. }));
}
