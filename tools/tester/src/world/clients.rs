//! The clients and their history.
//!
//! As in Maelstrom, a client has one request open at a time, and is replaced by one with a new name when it
//! cannot know what became of a request.

use crate::plan::Plan;
use crate::protocol::{Answer, Body, Cause, Node, Operation, excerpt};
use crate::trace::{LineId, Source::Tester, Trace};
use std::collections::BTreeMap;

/// The time for which a client waits for an answer, in election timeouts.
const REQUEST_TIMEOUT: u64 = 2;

/// The longest timeout in real time, where a run may last only a few election timeouts.
const REAL_TIME_TIMEOUT_MS: u64 = 1_000;

#[derive(Clone, Copy, Debug)]
pub(crate) struct Request {
    pub client: u32,
    pub msg_id: i64,
    pub operation: Operation,
    pub line: LineId,
    pub answer: Option<Answered>,
}

impl Request {
    /// Returns the answer, if it says that the store processed the request.
    pub(crate) fn success(&self) -> Option<Answered> {
        self.answer.filter(|answered| answered.answer.is_success())
    }

    /// Returns the lines of the request and, if there is one, of its answer.
    pub(crate) fn lines(&self) -> impl Iterator<Item = LineId> + use<> {
        std::iter::once(self.line).chain(self.answer.map(|answered| answered.line))
    }
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct Answered {
    pub by: Node,
    pub answer: Answer,
    pub line: LineId,
}

#[derive(Debug, Default)]
pub(super) struct Clients {
    pub history: Vec<Request>,
    /// The time and the wording of each node's last error.
    pub last_errors: BTreeMap<Node, (u64, String)>,
    /// Each client's requests by their positions in the history, from `c1` on. `c0` sends `init`.
    requests: Vec<Vec<usize>>,
    /// The clients that have not been replaced, by their positions in `requests`.
    active: Vec<usize>,
    concurrency: usize,
    timeout_ms: u64,
}

impl Clients {
    pub(super) fn new(plan: &Plan) -> Self {
        let limit_ms = if plan.lockstep { u64::MAX } else { REAL_TIME_TIMEOUT_MS };
        // On a slow network, the timeout must still leave room for several messages in a row.
        let timeout_ms =
            (REQUEST_TIMEOUT * plan.election_timeout_ms).min(limit_ms).max(10 * plan.latency_ms);
        Self { concurrency: plan.concurrency.into(), timeout_ms, ..Self::default() }
    }

    /// Records a request by an idle client, or by a new one. Returns `None` if all are waiting.
    pub(super) fn send(
        &mut self,
        to: Node,
        operation: Operation,
        trace: &mut Trace,
    ) -> Option<Request> {
        let Self { history, requests, active, timeout_ms, .. } = self;
        let last = |client: &usize| requests[*client].last().map(|position| history[*position]);

        // Retire the clients whose last request timed out or got an indefinite answer.
        active.retain(|client| {
            last(client).is_none_or(|request| match request.answer {
                Some(answered) => !matches!(answered.answer, Answer::Indefinite(_)),
                None => trace.now_ms < trace.time_ms(request.line) + *timeout_ms,
            })
        });
        let is_idle = |client: &usize| last(client).is_none_or(|request| request.answer.is_some());
        let idle = active.iter().copied().find(is_idle);
        if idle.is_none() && active.len() == self.concurrency {
            return None;
        }
        let position = idle.unwrap_or_else(|| {
            active.push(requests.len());
            requests.push(Vec::new());
            requests.len() - 1
        });
        requests[position].push(history.len());
        let (client, msg_id) = (position as u32 + 1, requests[position].len() as i64);
        let line = trace.add(Tester, format_args!("REQUEST c{client} -> {to} {operation}"));
        history.push(Request { client, msg_id, operation, line, answer: None });
        history.last().copied()
    }

    /// Records a request's first answer, however late, and returns the request. Further answers,
    /// and those to `c0`, are ignored.
    pub(super) fn answer(
        &mut self,
        (by, client): (Node, u32),
        body: &Body,
        trace: &mut Trace,
    ) -> Result<Option<Request>, Cause> {
        let Some(position) = client.checked_sub(1) else { return Ok(None) };
        let requests = self.requests.get(position as usize).ok_or(Cause::Destination)?;
        let msg_id = body.integer("in_reply_to").ok_or(Cause::InReplyTo)?;
        let position =
            usize::try_from(msg_id).ok().and_then(|number| requests.get(number.checked_sub(1)?));
        let request = position.map(|position| &mut self.history[*position]);
        let Some(request) = request.filter(|request| request.answer.is_none()) else {
            return Ok(None);
        };
        let answer = Answer::parse(request.operation, body)?;
        let line = trace.add(Tester, format_args!("ANSWER {by} -> c{client} {answer}"));
        request.answer = Some(Answered { by, answer, line });
        if !answer.is_success() {
            let text = body.string("text");
            let quote = text.map_or_default(|text| format!(", {:?}", excerpt(&text)));
            self.last_errors.insert(by, (trace.now_ms, format!("{answer}{quote}")));
        }
        Ok(Some(*request))
    }
}
