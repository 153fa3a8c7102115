//! A caller of `raftbank-host`.

use clap::Parser;
use raftbank_host::{HostError, NO_WORKER, Options, Server, Site};
use std::io::{self, Write};
use std::net::TcpStream;

#[derive(Parser)]
struct Arguments {
    #[command(flatten)]
    server: Options,
}

#[test]
fn a_site_is_served() -> Result<(), HostError> {
    let options = Arguments::parse_from(["serve", "--port", "0", "--no-open"]).server;
    let site = Site::memory([("index.html", "page"), NO_WORKER]);
    let server = Server::start(site, options.listen()?)?;
    let mut stream = TcpStream::connect(server.address().split('/').nth(2).unwrap())?;
    stream.write_all(b"GET / HTTP/1.1\r\nConnection: close\r\n\r\n")?;
    let response = io::read_to_string(stream)?;
    assert!(response.starts_with("HTTP/1.1 200") && response.ends_with("page"), "{response}");
    Ok(())
}
