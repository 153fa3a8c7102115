use super::*;
use clap::{Args, Command, FromArgMatches};
use std::fs;
use std::io::{Read, Write};
use std::net::TcpStream;

/// The head and the body of the response.
fn request(server: &Server, line: &str, encodings: &str) -> (String, Vec<u8>) {
    let mut stream = TcpStream::connect(server.address().split('/').nth(2).unwrap()).unwrap();
    let text =
        format!("{line} HTTP/1.1\r\nAccept-Encoding: {encodings}\r\nConnection: close\r\n\r\n");
    stream.write_all(text.as_bytes()).unwrap();
    let mut head = Vec::new();
    stream.read_to_end(&mut head).unwrap();
    let body = head.split_off(head.windows(4).position(|it| it == b"\r\n\r\n").unwrap() + 4);
    (String::from_utf8(head).unwrap(), body)
}

fn options(line: &str) -> Options {
    let matches = Options::augment_args(Command::new("serve")).get_matches_from(line.split(' '));
    Options::from_arg_matches(&matches).unwrap()
}

#[test]
fn only_files_inside_the_folder_are_served() {
    let outer = tempfile::tempdir().unwrap();
    let (site, private) = (outer.path().join("site"), outer.path().join("private"));
    fs::create_dir(&site).unwrap();
    fs::write(site.join("index.html"), "page").unwrap();
    fs::write(&private, "private").unwrap();
    let server = Server::local(Site::folder(site)).unwrap();
    for (line, status, expected) in [
        ("GET /?from=mail", "200", "page"),
        ("HEAD /", "200", ""),
        ("POST /", "405", ""),
        ("GET /missing", "404", ""),
        ("GET /../private", "404", ""),
        ("GET /%2e%2e/private", "404", ""),
        (&format!("GET /{}", private.display()), "404", ""),
    ] {
        let (head, body) = request(&server, line, "gzip");
        assert_eq!((&head[9..12], &body[..]), (status, expected.as_bytes()), "{line}");
    }
}

#[test]
fn files_are_compressed_only_for_clients_that_accept_it() {
    let server = Server::local(Site::memory([("a.wasm", "old"), ("a.wasm", "code")])).unwrap();
    assert_eq!(request(&server, "GET /a.wasm", "br, gzip;q=0").1, b"code");
    let (head, body) = request(&server, "GET /a.wasm", "br, gzip");
    assert!(head.contains("application/wasm") && head.contains("content-encoding: gzip"), "{head}");
    assert_eq!(io::read_to_string(flate2::read::GzDecoder::new(&body[..])).unwrap(), "code");
}

#[test]
fn it_listens_on_loopback_and_names_a_port_in_use() {
    let listener = options("serve --port 0").listen().unwrap();
    let socket = listener.local_addr().unwrap();
    assert!(socket.ip().is_loopback());
    let second = options(&format!("serve --port {}", socket.port())).listen();
    assert!(matches!(second, Err(HostError::PortInUse(port)) if port == socket.port()));
    assert_eq!(url("0.0.0.0:80".parse().unwrap()), "http://127.0.0.1:80/");
}
