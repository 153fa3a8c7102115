//! `raftbank serve`: the page that `build.rs` embedded.

pub use raftbank_host::Options as Arguments;

use crate::terminal::{errln, outln};
use raftbank_host::{HostError, NO_WORKER, Server, Site};
use std::convert::Infallible;
use std::process::ExitCode;

const FILES: &[(&str, &[u8])] = include!(concat!(env!("OUT_DIR"), "/page.rs"));

pub fn main(arguments: &Arguments) -> ExitCode {
    let Err(error) = serve(arguments);
    errln!("{error}");
    ExitCode::from(2)
}

fn serve(arguments: &Arguments) -> Result<Infallible, HostError> {
    let listener = arguments.listen()?;
    arguments.notes(&listener).iter().for_each(|note| errln!("{note}"));
    let files = FILES.iter().copied().chain([(NO_WORKER.0, NO_WORKER.1.as_bytes())]);
    let server = Server::start(Site::memory(files), listener)?;
    outln!("The page is at {} (Ctrl-C stops the server).", server.address());
    arguments.open(server.address());
    loop {
        std::thread::park();
    }
}
