//! Property test of a client under message loss, duplication, reordering and crashes.

use super::*;
use crate::base::{Map, Set};
use proptest::prelude::*;
use test_effort::effort;

/// One random step of the test.
#[derive(Clone, Debug)]
enum Step {
    Submit {
        via: Option<u8>,
    },
    /// A server receives one of the requests in flight, and replies.
    Serve {
        which: usize,
        server: u8,
        busy: bool,
    },
    /// One of the replies in flight arrives. With `again`, a duplicate stays in flight.
    Deliver {
        which: usize,
        again: bool,
    },
    LoseRequest {
        which: usize,
    },
    LoseReply {
        which: usize,
    },
    Wake,
    Crash,
}

fn step() -> impl Strategy<Value = Step> {
    let which = 0usize..100;
    prop_oneof![
        6 => prop::option::of(1u8..=3).prop_map(|via| Step::Submit { via }),
        6 => (which.clone(), 1u8..=3, prop::bool::weighted(0.2))
            .prop_map(|(which, server, busy)| Step::Serve { which, server, busy }),
        6 => (which.clone(), any::<bool>())
            .prop_map(|(which, again)| Step::Deliver { which, again }),
        2 => which.clone().prop_map(|which| Step::LoseRequest { which }),
        2 => which.prop_map(|which| Step::LoseReply { which }),
        4 => Just(Step::Wake),
        1 => Just(Step::Crash),
    ]
}

/// A client with its disk, its messages in flight, and a record of its past behaviour.
struct Harness {
    client: Client,
    now: Time,
    disk: Saved,
    requests: Vec<Request>,
    replies: Vec<(ServerId, Reply)>,
    /// Every request ever submitted, by sequence number.
    submitted: Map<u64, Request>,
    answered: Set<u64>,
}

impl Harness {
    fn new() -> Self {
        Self {
            client: client(3),
            now: Time::ZERO,
            disk: client(3).saved(),
            requests: Vec::new(),
            replies: Vec::new(),
            submitted: Map::new(),
            answered: Set::new(),
        }
    }

    fn take(&mut self, step: Step) {
        self.now += Span::ms(1);
        match step {
            Step::Submit { via } => {
                let operation = transfer(self.submitted.len() as u64 + 1);
                let result = self.client.submit(operation, via.map(server), self.now);
                let full = self.client.unanswered() == MAX_UNANSWERED;
                let refusal = result.err();
                assert!(refusal.is_none() || full || self.window_is_used_up(), "{refusal:?}");
            }
            Step::Serve { which, server: number, busy } => {
                if let Some(request) = pick(&mut self.requests, which) {
                    let seq = request.id.seq;
                    let answer = if busy { reply(seq, Verdict::Busy) } else { committed(seq) };
                    self.replies.push((server(number), answer));
                }
            }
            Step::Deliver { which, again } => {
                if let Some((from, reply)) = pick(&mut self.replies, which) {
                    self.client.receive(from, reply, self.now);
                    self.replies.extend(again.then_some((from, reply)));
                }
            }
            Step::LoseRequest { which } => drop(pick(&mut self.requests, which)),
            Step::LoseReply { which } => drop(pick(&mut self.replies, which)),
            Step::Wake => {
                self.now = self.now.max(self.client.next_wake().unwrap_or(self.now));
                self.client.wake(self.now);
            }
            Step::Crash => self.crash(),
        }
        self.process_output();
    }

    fn window_is_used_up(&self) -> bool {
        let saved = self.client.saved();
        let oldest = saved.unanswered.first().map_or(saved.next_seq, |request| request.id.seq);
        saved.next_seq - oldest == MAX_OUTSTANDING
    }

    fn crash(&mut self) {
        let rng = stream(self.now.0, "Alice");
        let saved = serde_json::to_string(&self.disk).unwrap();
        let saved = serde_json::from_str(&saved).unwrap();
        let servers = ServerId::first(3);
        self.client =
            Client::recover(alice(), servers, CONFIG, rng, saved, self.now).expect("own record");
    }

    /// Executes the client's output, and checks it against the recorded history.
    fn process_output(&mut self) {
        let output = self.client.take_output();
        if let Some(saved) = output.save {
            assert_eq!(saved.check(alice()), Ok(()));
            self.disk = saved;
        }
        for event in output.events {
            match event {
                Event::Submitted { request, .. } => {
                    let reused = self.submitted.insert(request.id.seq, request);
                    assert_eq!(reused, None, "a number is used for one request only");
                }
                Event::Answered { id, .. } => {
                    assert!(self.answered.insert(id.seq), "{id} was answered twice");
                }
                _ => {}
            }
        }
        for (_, request) in output.sends {
            let seq = request.id.seq;
            assert_eq!(self.submitted.get(&seq), Some(&request), "a resend is the same request");
            assert!(self.disk.unanswered.contains(&request), "what is sent is saved first");
            assert!(seq - request.lowest_unanswered < MAX_OUTSTANDING);
            assert!(!self.answered.contains(&seq), "what is answered is not asked again");
            self.requests.push(request);
        }
        assert!(self.client.unanswered() <= MAX_UNANSWERED);
        assert_eq!(self.client.saved(), self.disk, "nothing unsaved is kept back");
    }
}

fn pick<T>(items: &mut Vec<T>, which: usize) -> Option<T> {
    (!items.is_empty()).then(|| items.swap_remove(which % items.len()))
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(effort(32, 256)))]
    /// Under any faults, each sequence number names one request and is answered at most once. Once
    /// the network heals, every request is answered.
    #[test]
    fn every_request_is_answered_once(steps in prop::collection::vec(step(), 0..400)) {
        let mut harness = Harness::new();
        for step in steps {
            harness.take(step);
        }
        // Without faults, each round sends, serves and answers all requests that are due.
        for _ in 0..=MAX_UNANSWERED {
            harness.take(Step::Wake);
            while !harness.requests.is_empty() {
                harness.take(Step::Serve { which: 0, server: 1, busy: false });
            }
            while !harness.replies.is_empty() {
                harness.take(Step::Deliver { which: 0, again: false });
            }
        }
        prop_assert_eq!(harness.client.unanswered(), 0);
        prop_assert!(harness.submitted.keys().eq(harness.answered.iter()));
    }
}
