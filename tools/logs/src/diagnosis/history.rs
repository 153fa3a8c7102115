//! The facts that `scan` collects from a run: leaderships, election campaigns, restarts and
//! warnings.

pub(super) use super::scan::Life;
use crate::{Format, Position, Refusal, Server, Servers};
use std::collections::VecDeque;

/// The facts about one run. In all of these types, a `usize` that denotes an event is a position in
/// [`Log::events`](crate::Log::events).
pub(super) struct History {
    pub format: Format,
    pub shows: PrintedKinds,
    /// In the order in which the log first mentions them.
    pub leaderships: Vec<Leadership>,
    /// In the order of their first events.
    pub campaigns: Vec<Campaign>,
    pub answers: Vec<Answer>,
    pub restarts: Vec<Restart>,
    pub warnings: Vec<Warning>,
    /// Indexed by [`Server::index`].
    pub members: Vec<Member>,
    pub size: Option<Size>,
    /// The voters from each event on.
    pub configurations: Vec<(usize, Servers)>,
    /// The highest index that any server committed or applied, and the first event that shows it.
    pub commit: Option<(u64, usize)>,
}

/// The kinds of lines that occur in the run. A missing line is evidence only if its kind is
/// printed.
#[derive(Clone, Copy, Default)]
pub(super) struct PrintedKinds {
    pub times: bool,
    /// Whether servers print their roles, which they do not if only warnings are logged.
    pub roles: bool,
    pub victories: bool,
    pub follower_terms: bool,
    pub grants_sent: bool,
    pub denials_sent: bool,
    pub grants_received: bool,
    pub denials_received: bool,
    pub stores: bool,
}

/// The size of the cluster, as voting thresholds.
#[derive(Clone, Copy)]
pub(super) struct Size {
    pub quorum: usize,
    /// The smallest number of voters whose absence leaves no majority.
    pub blocking: usize,
}

impl Size {
    pub(super) fn of(voters: usize) -> Self {
        Self { quorum: voters / 2 + 1, blocking: voters - voters / 2 }
    }

    pub(super) fn voters(self) -> usize {
        self.quorum + self.blocking - 1
    }
}

/// One server's time as the leader of one term.
pub(super) struct Leadership {
    pub leader: Server,
    /// 0 if unknown.
    pub term: u32,
    pub begin: usize,
    /// Whether `begin` is the leader's own announcement of its win.
    pub has_victory: bool,
    /// The last event that shows this leader active before a successor appears.
    pub last_active: usize,
    pub end: Option<End>,
    /// The event that announces a planned handover to another server.
    pub transfer: Option<usize>,
    /// Indexed by [`Server::index`]. Empty if the log shows no replication.
    pub links: Vec<Link>,
}

/// The leader's own event that ends its leadership.
#[derive(Clone, Copy)]
pub(super) struct End {
    pub event: usize,
    pub kind: EndKind,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum EndKind {
    Stopped,
    /// The leader started again without a line that it had stopped.
    Restarted,
    QuorumLost,
    /// The leader became follower or candidate in this term (0 if unknown).
    SteppedDown(u32),
}

/// Replication statistics from a leader to one follower.
#[derive(Clone, Copy, Default)]
pub(super) struct Link {
    pub sent: u32,
    pub answered: u32,
    /// The first and last events of the requests and of the replies.
    pub requests: Option<(usize, usize)>,
    pub answers: Option<(usize, usize)>,
    /// The number of requests sent since the last reply.
    pub pending: u32,
    /// The last log index that the latest request covered.
    pub last_index: u64,
    pub highest_index: u64,
    /// The number of consecutive heartbeats whose index was below entries already sent, and that
    /// index.
    pub lagging: Option<(u32, u64)>,
    /// The highest index that the follower acknowledged, and the event.
    pub acknowledged: Option<(u64, usize)>,
    /// The number of rejections since the last acknowledgement, and the latest one's event.
    pub rejected: Option<(u32, usize)>,
}

/// One candidate's attempt to win an election or a pre-vote.
pub(super) struct Campaign {
    pub candidate: Server,
    /// The term that the candidate wants to lead; 0 if unknown.
    pub term: u32,
    pub is_pre_vote: bool,
    pub begin: usize,
    /// Whether the candidate's own lines show the campaign, and not only the voters'.
    pub is_own: bool,
    /// Whether the candidate's previous campaign timed out just before.
    pub is_retry: bool,
    /// False if the candidate's log ends during the campaign, so that replies may still come.
    pub is_over: bool,
    pub size: Option<Size>,
    /// The event of the first vote request.
    pub request: Option<usize>,
    /// The end of the candidate's log, as its requests state it.
    pub log_end: Option<Position>,
    pub asked: Servers,
    pub unreachable: Servers,
    /// The servers that were down when the campaign began.
    pub down: Servers,
    /// The leadership that the candidate accepted next.
    pub joined: Option<usize>,
    /// Positions in [`History::answers`].
    pub answers: Vec<usize>,
}

/// A voter's reply to a vote or pre-vote request.
pub(super) struct Answer {
    pub event: usize,
    pub voter: Server,
    pub candidate: Option<Server>,
    pub term: u32,
    pub is_pre_vote: bool,
    /// `None` if the vote was granted.
    pub refusal: Option<Refusal>,
    /// The end of the voter's log, if it is known and the voter had not voted yet.
    pub voter_log_end: Option<Position>,
    /// Whether the candidate printed the line, rather than the voter.
    pub is_received: bool,
}

pub(super) struct Restart {
    pub server: Server,
    pub event: usize,
    pub term: u32,
    /// If the server restarted with empty or older state: its previous term, and an event that
    /// shows that term.
    pub lost: Option<(u32, usize)>,
}

/// An event that indicates a problem with a server or a link.
#[derive(Clone, Copy)]
pub(super) struct Warning {
    pub kind: WarningKind,
    pub server: Server,
    pub event: usize,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum WarningKind {
    Stopped,
    Unreachable(Server),
    Slow,
    ClockDifference,
    SnapshotFailed,
    DataLoss,
    ClusterMismatch,
    NotAVoter,
    SlowDisk,
    SlowApply,
    SlowRead,
    DiskFull,
    QuotaExceeded,
    QuotaCleared,
    StorageFailure,
    Fatal,
    Added(Server),
    Removed(Server),
}

/// The state of a server at the end of the run.
#[derive(Clone, Default)]
pub(super) struct Member {
    pub lives: Vec<Life>,
    /// The events of other servers that show this one running.
    pub sightings: Vec<usize>,
    /// The events of other servers whose connection to this one was closed or refused.
    pub closed_connections: Vec<usize>,
    /// The last event of another server that reports a refused connection to this one.
    pub last_refusal: Option<usize>,
    /// The configured election timeout in microseconds, and the event that states it.
    pub election_timeout: Option<(u64, usize)>,
    pub last_event: Option<usize>,
    pub term: u32,
    /// The first event that shows `term`.
    pub term_event: usize,
    /// All terms that the server was in, sorted.
    pub terms: Vec<u32>,
    pub stopped: Option<usize>,
    pub last_commit: Option<usize>,
    pub unreachable: Servers,
    /// Whether the log shows the server receiving heartbeats, and not only entries.
    pub shows_heartbeats: bool,
    /// The entries that the server stored and that nobody committed, as (index, term, event).
    pub uncommitted: VecDeque<(u64, u32, usize)>,
}

impl History {
    pub(super) fn member(&self, server: Server) -> &Member {
        &self.members[server.index()]
    }

    /// Whether `server` must be a second name for one of `speakers`, the servers that printed
    /// lines, because these already include all voters. HashiCorp's Raft names a server by ID or by
    /// address.
    pub(super) fn is_alias(&self, server: Server, speakers: Servers) -> bool {
        self.format == Format::HashiCorp
            && !speakers.contains(server)
            && self.size.is_some_and(|size| speakers.len() >= size.voters().max(2))
    }

    pub(super) fn answers_to<'a>(
        &'a self,
        campaign: &'a Campaign,
    ) -> impl Iterator<Item = &'a Answer> + Clone {
        campaign.answers.iter().map(|answer| &self.answers[*answer])
    }

    pub(super) fn warnings_of(
        &self,
        kind: WarningKind,
    ) -> impl DoubleEndedIterator<Item = &Warning> + Clone {
        self.warnings.iter().filter(move |warning| warning.kind == kind)
    }

    /// Returns the warnings between two events.
    pub(super) fn warnings_in(&self, from: usize, until: usize) -> &[Warning] {
        let position = |event| self.warnings.partition_point(|warning| warning.event < event);
        &self.warnings[position(from)..position(until.max(from))]
    }
}

impl Member {
    /// Returns the latest life that had begun by `event`.
    pub(super) fn life_at(&self, event: usize) -> Option<&Life> {
        self.lives[..self.lives.partition_point(|life| life.first() <= event)].last()
    }
}

impl Leadership {
    /// Whether the log shows the win or the term, and does not merely name the leader.
    pub(super) fn is_identified(&self) -> bool {
        self.has_victory || self.term > 0
    }

    /// Returns the followers whose links meet a condition.
    pub(super) fn followers(&self, is_wanted: impl Fn(Server, &Link) -> bool) -> Servers {
        let servers = (0..).map(Server).take(self.links.len());
        servers.filter(|server| is_wanted(*server, &self.links[server.index()])).collect()
    }
}

impl Link {
    /// Counts a request that covers the log up to `index`.
    pub(super) fn request(&mut self, event: usize, index: u64, is_heartbeat: bool) {
        if is_heartbeat {
            let count = self.lagging.filter(|(_, at)| *at == index).map_or(0, |(count, _)| count);
            self.lagging = (1..self.highest_index).contains(&index).then_some((count + 1, index));
        }
        self.highest_index = self.highest_index.max(index);
        self.sent += 1;
        self.pending += 1;
        self.last_index = index;
        self.requests.get_or_insert((event, event)).1 = event;
    }

    pub(super) fn answer(&mut self, event: usize) {
        self.answered += 1;
        self.pending = 0;
        self.answers.get_or_insert((event, event)).1 = event;
    }

    /// Returns the events of the last reply and the last request.
    pub(super) fn last_events(&self) -> impl Iterator<Item = usize> + use<> {
        self.answers.into_iter().chain(self.requests).map(|(_, last)| last)
    }

    /// Returns the number of requests without a reply.
    pub(super) fn missing(&self) -> u32 {
        self.sent.saturating_sub(self.answered)
    }
}

impl Campaign {
    pub(super) fn new(candidate: Server, term: u32, is_pre_vote: bool, begin: usize) -> Self {
        Self {
            candidate,
            term,
            is_pre_vote,
            begin,
            is_own: false,
            is_retry: false,
            is_over: false,
            size: None,
            request: None,
            log_end: None,
            asked: Servers::default(),
            unreachable: Servers::default(),
            down: Servers::default(),
            joined: None,
            answers: Vec::new(),
        }
    }
}
