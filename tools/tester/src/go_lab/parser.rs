//! Parses the file that `go/recorder` writes for one network of `labrpc`, the package that
//! simulates the network in the tests of MIT's Raft lab.
//!
//! Each line has a time in milliseconds, a keyword and arguments. An *end* is the endpoint through
//! which one server calls another. A server keeps its NAME across restarts, but gets a new SERVER
//! number. A message is a list of *chunks* of bytes, each of which is written only once. Ends,
//! names, servers, chunks and calls are each numbered from 0.
//!
//! ```text
//! connect END NAME     add NAME SERVER     chunk BASE64                  answer CALL MESSAGE
//! enable END BOOL      delete NAME         send END MESSAGE "METHOD"     return CALL BOOL
//! reliable BOOL        end, full           arrive CALL SERVER
//! ```
//!
//! `labrpc` does not know who owns an end. The course's testers connect a fresh end to every peer
//! just before they add a server, and that tells the owner.

use super::message::{Reply, Request};
use super::recording::{EventKind, Recording, Stage, Stray};
use crate::protocol::Node;
use base64::prelude::{BASE64_STANDARD, Engine};
use std::collections::BTreeMap;
use std::rc::Rc;
use std::str::FromStr;

const MAX_SERVERS: u8 = 32;

/// The most entries in all distinct requests together, which bounds the memory.
const MAX_ENTRIES: usize = 20_000_000;

#[derive(Debug, thiserror::Error)]
pub enum RecordingError {
    #[error("line {0} of the recording is damaged")]
    Damaged(usize),
    #[error(
        "the test does not make each server's ends just before AddServer, so senders are unknown"
    )]
    UnknownSender,
}

impl Recording {
    /// Parses a recording. An unfinished last line is ignored.
    ///
    /// # Errors
    /// If a line is damaged, or the sender of an RPC cannot be determined.
    pub fn parse(text: &str) -> Result<Self, RecordingError> {
        let mut parser = Parser::default();
        let lines = text.split_inclusive('\n').filter_map(|line| line.strip_suffix('\n'));
        for (number, line) in (1..).zip(lines) {
            parser.line(line).ok_or(RecordingError::Damaged(number))?;
            if parser.entries > MAX_ENTRIES {
                parser.recording.is_full = true;
                break;
            }
            if parser.has_unknown_sender {
                return Err(RecordingError::UnknownSender);
            }
        }
        Ok(parser.recording)
    }
}

/// One life of a server, from `AddServer` to `DeleteServer`.
type Instance = usize;

#[derive(Default)]
struct Parser<'a> {
    recording: Recording,
    ends: BTreeMap<usize, End>,
    /// The latest end to each server that was connected since the last `add`.
    fresh_ends: BTreeMap<Node, usize>,
    running: BTreeMap<Instance, Node>,
    chunks: Vec<Vec<u8>>,
    routes: Vec<Route<'a>>,
    /// The decoded requests, by message and method. Equal requests share one allocation.
    requests: BTreeMap<(&'a str, &'a str), Rc<Request>>,
    replies: BTreeMap<&'a str, Rc<Reply>>,
    entries: usize,
    has_unknown_sender: bool,
}

/// A `labrpc.ClientEnd`: the endpoint through which one server calls another.
#[derive(Clone, Copy, Default)]
struct End {
    owner: Option<Instance>,
    to: Option<Node>,
    is_enabled: bool,
}

/// The sender and the receiver of an RPC, under the recorder's number for it.
#[derive(Clone, Copy)]
struct Route<'a> {
    /// `None` if the sender was not running, or called itself.
    call: Option<usize>,
    /// The end, the message and the method, if the sender was not running.
    stray: Option<(usize, &'a str, &'a str)>,
    sender: Option<Instance>,
    receiver: Option<Instance>,
}

impl<'a> Parser<'a> {
    /// Applies one line to the recording. Returns `None` if the line is damaged.
    fn line(&mut self, line: &'a str) -> Option<()> {
        let words: Vec<&str> = line.splitn(5, ' ').collect();
        self.recording.end_ms = self.recording.end_ms.max(parse::<u32>(words[0])?.into());
        match words[1..] {
            // The test sets up the network, and changes it.
            ["connect", end, name] => {
                let (end, to) = (parse(end)?, self.node(name)?);
                self.ends.entry(end).or_default().to = Some(to);
                self.fresh_ends.insert(to, end);
            }
            ["enable", end, is_enabled] => self.enable(parse(end)?, parse(is_enabled)?),
            ["add", name, server] => {
                let node = self.node(name)?;
                self.start(node, parse(server)?);
            }
            ["delete", name] => self.crash(Node(parse(name)?)),
            ["reliable", yes] => self.recording.push(EventKind::Reliable(parse(yes)?)),

            // An RPC goes through its stages. Its messages refer to chunks of earlier lines.
            ["chunk", bytes] => self.chunks.push(BASE64_STANDARD.decode(bytes).ok()?),
            ["send", end, message, method] => {
                let route = self.send(parse(end)?, message, method)?;
                self.routes.push(route);
            }
            ["arrive", call, server] => self.arrive(parse(call)?, parse(server)?)?,
            ["answer", call, message] => self.answer(parse(call)?, message)?,
            ["return", call, is_ok] => {
                let route = *self.routes.get(parse::<usize>(call)?)?;
                let stage = if parse(is_ok)? { Stage::Returned } else { Stage::Failed };
                self.advance(route.call, route.sender, stage);
            }
            ["full"] => self.recording.is_full = true,
            ["end"] => {}
            _ => return None,
        }
        Some(())
    }

    fn node(&mut self, name: &str) -> Option<Node> {
        let number = parse(name).filter(|number| *number < MAX_SERVERS)?;
        self.recording.node_count = self.recording.node_count.max(number + 1);
        Some(Node(number))
    }

    /// Returns the two servers of an end whose owner is running.
    fn link(&self, end: End) -> Option<(Node, Node)> {
        Some((*self.running.get(&end.owner?)?, end.to?))
    }

    fn enable(&mut self, number: usize, is_up: bool) {
        self.ends.entry(number).or_default().is_enabled = is_up;
        if let Some((from, to)) = self.link(self.ends[&number]).filter(|(from, to)| from != to) {
            self.recording.push(EventKind::Link { from, to, is_up });
        }
    }

    /// Starts a new life of a server, which owns the ends that were connected since the last start.
    fn start(&mut self, node: Node, instance: Instance) {
        self.crash(node);
        self.running.insert(instance, node);
        self.recording.push(EventKind::Start(node));
        self.has_unknown_sender |= self.fresh_ends.is_empty();
        for number in std::mem::take(&mut self.fresh_ends).into_values() {
            self.ends.entry(number).or_default().owner = Some(instance);
            self.enable(number, self.ends[&number].is_enabled);
        }
    }

    fn crash(&mut self, node: Node) {
        if self.running.extract_if(.., |_, running| *running == node).count() > 0 {
            self.recording.push(EventKind::Crash(node));
        }
    }

    fn send(&mut self, number: usize, message: &'a str, method: &'a str) -> Option<Route<'a>> {
        let end = self.ends.get(&number).copied().unwrap_or_default();
        let mut route = Route { call: None, stray: None, sender: end.owner, receiver: None };
        match self.link(end) {
            Some((from, to)) if from != to => {
                let request = self.request(message, method)?;
                route.call = Some(self.recording.send(from, to, request));
            }
            Some(_) => {}
            None => route.stray = Some((number, message, method)),
        }
        Some(route)
    }

    fn arrive(&mut self, number: usize, receiver: Instance) -> Option<()> {
        // A server can send from within its constructor `Make`, before the test has added it. Its
        // end may have an owner by the time that the request arrives, so the route is looked up
        // again.
        if let Route { sender: None, stray: Some((end, message, method)), .. } =
            *self.routes.get(number)?
        {
            self.routes[number] = self.send(end, message, method)?;
        }
        self.routes[number].receiver = Some(receiver);
        let Route { call, stray, sender, .. } = self.routes[number];
        self.has_unknown_sender |= sender.is_none();

        // The request of a killed server is no call of the recording, but the checks must know that
        // it reached somebody.
        if let Some((_, message, method)) = stray {
            let request = self.request(message, method)?;
            let before = self.recording.events.len();
            let at_ms = self.recording.end_ms;
            let stray =
                Stray { before, at_ms, may_change_log: !request.is_vote(), term: request.term };
            self.recording.strays.insert(number, stray);
        }
        // A killed receiver may still persist the request, until the test takes its disk away.
        if let Some(call) = call {
            self.recording.push(EventKind::Call(call, Stage::Arrived));
        }
        Some(())
    }

    fn answer(&mut self, number: usize, message: &'a str) -> Option<()> {
        let route = *self.routes.get(number)?;
        if !self.replies.contains_key(message) {
            self.replies.insert(message, Rc::new(Reply::decode(&self.bytes(message)?)));
        }
        // A reply with a higher term shows that a killed server's request was rejected.
        if let Some(stray) = self.recording.strays.get_mut(&number) {
            stray.may_change_log &= self.replies[message].term <= stray.term;
        }
        if let Some(call) = self.advance(route.call, route.receiver, Stage::Answered) {
            self.recording.calls[call].reply = Some(self.replies[message].clone());
        }
        Some(())
    }

    /// Records a stage of a call and returns the call, unless the server `at` has been killed.
    fn advance(
        &mut self,
        call: Option<usize>,
        at: Option<Instance>,
        stage: Stage,
    ) -> Option<usize> {
        self.running.get(&at?)?;
        self.recording.push(EventKind::Call(call?, stage));
        call
    }

    fn request(&mut self, message: &'a str, method: &'a str) -> Option<Rc<Request>> {
        let key = (message, method);
        if !self.requests.contains_key(&key) {
            let request = Request::decode(method.trim_matches('"'), &self.bytes(message)?);
            self.entries += request.append().map_or(0, |append| append.entries.len());
            self.requests.insert(key, Rc::new(request));
        }
        self.requests.get(&key).cloned()
    }

    fn bytes(&self, message: &str) -> Option<Vec<u8>> {
        let chunk = |number| self.chunks.get(parse::<usize>(number)?).map(Vec::as_slice);
        Some(message.split_terminator(',').map(chunk).collect::<Option<Vec<_>>>()?.concat())
    }
}

fn parse<T: FromStr>(word: &str) -> Option<T> {
    word.parse().ok()
}
