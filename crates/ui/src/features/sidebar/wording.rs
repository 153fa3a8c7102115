//! Words a [`Headline`], the sidebar's summary of whether the bank is open, and why. It also
//! words the two sentences behind the headline's "Why?" button.

use crate::model::standing::{Absence, BankChain, Claim, Headline, Spoiled, members};
use crate::text::prose::{
    all_of, block, count_in_words, names, number, out_of, quorum_size, short_time,
};
use raftbank_bank::base::{ServerId, Time, majority};
use raftbank_sim::sim::{Simulation, World};
use raftbank_text::{list, plural, sentence};
use raftbank_why::decision::{self, Decisions};

/// The most groups of absent servers that a headline names. Beyond that, it counts them.
const GROUPS_MAX: usize = 2;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Tense {
    Present,
    Past,
}

impl Tense {
    /// Returns the form of "to be" for this many subjects.
    fn be(self, subjects: usize) -> &'static str {
        match self {
            Self::Present => plural(subjects, "is", "are"),
            Self::Past => plural(subjects, "was", "were"),
        }
    }

    fn verb(self, present: &'static str, past: &'static str) -> &'static str {
        if self == Self::Past { past } else { present }
    }

    fn can(self) -> &'static str {
        if self == Self::Past { "could" } else { "can" }
    }

    fn have(self, subjects: usize) -> &'static str {
        if self == Self::Past { "had" } else { plural(subjects, "has", "have") }
    }
}

impl Headline {
    /// Words the headline in the present tense.
    pub(crate) fn now(&self) -> String {
        self.lines(None).concat()
    }

    /// Says whether the bank is open, and then why, in the past tense if there is a `past` moment.
    pub(crate) fn lines(&self, past: Option<Time>) -> [String; 2] {
        let tense = if past.is_some() { Tense::Past } else { Tense::Present };
        let state = if self.service.is_open() { "open" } else { "closed" };
        let state = match past {
            Some(time) => format!("At {}, the bank was {state}. ", short_time(time)),
            None => format!("The bank is {state}. "),
        };
        let loss = self.spoiled.map(|spoiled| {
            format!("{}% of messages {} {}", spoiled.percent, tense.be(2), fate(spoiled))
        });
        let sentences = self.clauses(tense).into_iter().chain(loss).map(|clause| sentence(&clause));
        [state, Vec::from_iter(sentences).join(" ")]
    }

    /// Returns a clause on who leads or on what is missing, and one on the servers that take no part.
    fn clauses(&self, tense: Tense) -> Vec<String> {
        let (is, has) = (tense.be(1), tense.have(1));
        let no_leader = format!("there {is} no leader");
        let first = match &self.leadership {
            _ if !self.rivals.is_empty() => {
                let rivals =
                    format!("{} {} leaders in the same term", names(&self.rivals), tense.be(2));
                return vec![rivals, "Raft must never allow that".to_owned()];
            }
            Claim::Leads(leader) => {
                let leads = format!("{leader} {}", tense.verb("leads", "led"));
                if self.is_ignoring() {
                    format!("{leads}, but {} payments", tense.verb("ignores", "ignored"))
                } else if !self.deposed.is_empty() {
                    let think =
                        tense.verb(plural(self.deposed.len(), "thinks", "think"), "thought");
                    let does = plural(
                        self.deposed.len(),
                        tense.verb("it does", "it did"),
                        tense.verb("they do", "they did"),
                    );
                    format!("{leads}, but {} still {think} {does}", names(&self.deposed))
                } else if self.absent.is_empty() && self.spoiled.is_none() {
                    format!("{leads}, and {} {} up", self.all_members(), tense.be(self.members))
                } else {
                    leads
                }
            }
            Claim::NoLeaderYet if self.spoiled.is_none() => format!("{no_leader} yet"),
            Claim::NoLeaderYet | Claim::NoLeader => no_leader,
            Claim::MajorityWithoutLeader => format!("the majority {has} no leader yet"),
            Claim::Unanswered { leader, answering, hears_others } => {
                let whom = match answering[..] {
                    [] => "no other voter".to_owned(),
                    _ => format!("only {}", names(answering)),
                };
                let verb = if *hears_others {
                    format!("{} talk with", tense.can())
                } else {
                    tense.verb("hears", "heard").to_owned()
                };
                format!("{leader} {is} still the leader, but {verb} {whom}")
            }
            Claim::NoMajority { .. } if self.lacks_servers() && self.are_all_voters => {
                return vec![self.count_of_running(tense)];
            }
            Claim::NoMajority { .. } if self.are_all_voters => {
                format!("the network {is} cut, and no server {} reach a majority", tense.can())
            }
            Claim::NoMajority { .. } => format!("no server {} get a majority", tense.can()),
            Claim::TooDamaged(servers) => {
                let have = tense.have(servers.len());
                let disks = plural(servers.len(), "a damaged disk", "damaged disks");
                return vec![no_leader, format!("{} {have} {disks}", names(servers))];
            }
            Claim::AllDown => {
                return vec![format!("{} {} down", self.all_members(), tense.be(self.members))];
            }
        };
        [first].into_iter().chain(self.absences(tense)).collect()
    }

    /// Whether the bank is closed only because its leader is set to ignore payments.
    fn is_ignoring(&self) -> bool {
        !self.service.is_open() && self.servers(Absence::OtherChain).is_empty()
    }

    /// Writes `all five servers`, unless the picture has further ones.
    fn all_members(&self) -> String {
        all_of(self.members, self.noun())
    }

    /// Returns the word for a member. If the picture has further servers, that cannot be `server`.
    fn noun(&self) -> &'static str {
        if self.has_outsiders { "member" } else { "server" }
    }

    /// Whether too few servers run for a majority, whatever the network does.
    pub(crate) fn lacks_servers(&self) -> bool {
        2 * self.absent_count() >= self.members
    }

    fn absent_count(&self) -> usize {
        self.absent.iter().map(|(_, servers)| servers.len()).sum()
    }

    /// Writes `two of five servers are up, and it takes three`.
    fn count_of_running(&self, tense: Tense) -> String {
        let running = self.members - self.absent_count();
        let share = format!("{} {}s", out_of(running, self.members), self.noun());
        let up = if self.servers(Absence::Paused).is_empty() { "up" } else { "running" };
        let (takes, needed) = (tense.verb("takes", "took"), number(majority(self.members)));
        match running {
            0 => format!("no {} {} {up}", self.noun(), tense.be(1)),
            _ => format!("{share} {} {up}, and it {takes} {needed}", tense.be(running)),
        }
    }

    /// Names the absent servers with their reasons. If there are too many, it gives no reasons.
    fn absences(&self, tense: Tense) -> Option<String> {
        let clause =
            |(reason, servers): &(Absence, Vec<ServerId>)| self.clause(servers, *reason, tense);
        let absent: Vec<ServerId> = self.absent.iter().flat_map(|(_, ids)| ids.clone()).collect();
        Some(match self.absent.len() {
            0 => return None,
            groups if groups == 1 || (groups <= GROUPS_MAX && absent.len() <= 3) => {
                self.absent.iter().map(clause).collect::<Vec<_>>().join(", and ")
            }
            _ => format!("{} {} unavailable", names(&absent), tense.be(absent.len())),
        })
    }

    /// Says why a member takes no part, if that is so: `S1 has crashed`.
    pub(crate) fn absence_of(&self, id: ServerId) -> Option<String> {
        let (reason, _) = self.absent.iter().find(|(_, servers)| servers.contains(&id))?;
        Some(self.clause(&[id], *reason, Tense::Present))
    }

    /// Says what is the matter with some servers: `S1 and S2 have crashed`.
    fn clause(&self, servers: &[ServerId], reason: Absence, tense: Tense) -> String {
        let (subject, count) = (names(servers), servers.len());
        let (are, have, cannot) =
            (tense.be(count), tense.have(count), tense.verb("cannot", "could not"));
        // Only a leader that can commit has links that count.
        let leader =
            if let Claim::Leads(id) = self.leadership { id.to_string() } else { String::new() };
        let (verb, rest) = match reason {
            Absence::CutOff => (are, "cut off"),
            Absence::CannotReach => return format!("{subject} {cannot} reach {leader}"),
            Absence::Unheard => return format!("{leader} {cannot} hear {subject}"),
            Absence::CannotHear => return format!("{subject} {cannot} hear {leader}"),
            Absence::OtherChain => (are, "on another chain"),
            Absence::Paused => (are, "paused"),
            Absence::Crashed => (have, "crashed"),
            Absence::ShutDown => (are, "shut down"),
            Absence::DiskFull => (have, "no disk space"),
            Absence::Damaged => (have, plural(count, "a damaged disk", "damaged disks")),
        };
        format!("{subject} {verb} {rest}")
    }

    /// Says how the leader has won its term, if the trace still shows that.
    pub(crate) fn election(&self, simulation: &Simulation) -> Option<String> {
        let (Claim::Leads(leader), [], 2..) = (&self.leadership, &self.rivals[..], self.members)
        else {
            return None;
        };
        let term = simulation.world().server(*leader)?.raft().term();
        let won = Decisions::new(simulation.world(), simulation.trace()).win(*leader, term)?;
        Some(won.wording(decision::Tense::Past).text())
    }

    /// Explains the headline in two sentences. `simulation` must be the one that it describes.
    pub(crate) fn reason(&self, simulation: &Simulation) -> String {
        let world = simulation.world();
        let (view, members) = (world.view(), &members(world));
        // During a change of members, the servers may disagree on how many that is.
        let needed = if members.is_joint() || view.possible_members().any(|other| other != members)
        {
            "a majority".to_owned()
        } else {
            quorum_size(members).to_string()
        };
        match &self.leadership {
            _ if !self.rivals.is_empty() => {
                "A term has one leader as long as every voter votes once, and follows the rules. \
                 Here a lie, an edited disk or a missing rule has broken that."
                    .to_owned()
            }
            Claim::NoLeaderYet if self.members == 1 => {
                "The only member needs no vote but its own. It becomes the leader when its \
                 election timeout runs out."
                    .to_owned()
            }
            Claim::Leads(leader) if self.is_ignoring() => format!(
                "{leader} is set to lie, and drops each payment. Its heartbeats go on, so nobody \
                 replaces it."
            ),
            Claim::Leads(leader) => self.why_it_leads(*leader, world),
            Claim::Unanswered { leader, .. } => {
                let contacts = view.contacts(*leader).expect("it runs");
                let unheard = Vec::from_iter(contacts.unheard());
                let count = unheard.len();
                let deaf =
                    Vec::from_iter(contacts.heard.counted.difference(&contacts.listeners.counted));
                let also = match deaf[..] {
                    [] => String::new(),
                    _ => format!(", and {} cannot hear it", list(deaf)),
                };
                format!(
                    "{} {} {leader}, but {} answers are lost{also}. A leader commits a block only once a \
                     majority has answered.",
                    list(&unheard),
                    plural(count, "hears", "hear"),
                    plural(count, "its", "their")
                )
            }
            Claim::NoLeaderYet | Claim::NoLeader | Claim::MajorityWithoutLeader
                if self.spoiled.is_some() =>
            {
                "A server that hears no heartbeats asks the others for votes. Missing messages \
                 can depose a leader, and delay an election."
                    .to_owned()
            }
            Claim::NoLeaderYet | Claim::NoLeader | Claim::MajorityWithoutLeader => format!(
                "A server that hears no heartbeats asks the others for votes. It needs {needed} to \
                 become the leader, and enough servers are in reach."
            ),
            Claim::NoMajority { .. } => {
                let reaches = view
                    .up()
                    .filter(|server| view.is_running(server.id))
                    .filter_map(|server| view.reach(server.id));
                let shortfall = match reaches.map(|reach| reach.counted.len()).max() {
                    Some(most) if self.are_all_voters && most < majority(self.members) => format!(
                        "{needed} running servers that can reach each other, and no group has more than {} running",
                        number(most)
                    ),
                    _ if members.is_joint() => {
                        "a majority of both the old and the new voters, and no server has that"
                            .to_owned()
                    }
                    _ => "a majority of the voters, and no server has that".to_owned(),
                };
                format!(
                    "Electing a leader or committing a block takes {shortfall}. So the bank waits instead \
                     of risking two chains."
                )
            }
            Claim::TooDamaged(_) => {
                "A server with a damaged disk does not start, or withholds its vote, because it \
                 may lack committed blocks. Too few votes remain."
                    .to_owned()
            }
            Claim::AllDown => what_the_disks_keep(BankChain::of(simulation)),
        }
    }

    /// Explains a working leader: by its election if nobody is absent, and else by its majority.
    fn why_it_leads(&self, leader: ServerId, world: &World) -> String {
        let view = world.view();
        let mut supporters = view.authority(leader).expect("it can commit").supporters;
        supporters.counted.retain(|id| !self.servers(Absence::OtherChain).contains(id));
        if !supporters.is_quorum() {
            return "In this bank, a server keeps a block that it knows is committed. So too few \
                    can store the leader’s next block."
                .to_owned();
        }
        if self.absent.is_empty() {
            let term = view.server(leader).and_then(|server| server.term).unwrap_or_default();
            return match self.members {
                1 => format!(
                    "{leader} is the only member, so its own vote is a majority. If it crashes, the bank stops."
                ),
                _ => format!(
                    "{leader} won the election for term {term}. Each heartbeat that arrives resets a \
                     follower’s election timeout."
                ),
            };
        }
        let (reached, are) =
            (list(&supporters.counted), plural(supporters.counted.len(), "is", "are"));
        format!(
            "Committing a block takes a majority, not every server. {reached} {are} a majority."
        )
    }
}

/// Says whether a bank in which no server runs still has its chain.
fn what_the_disks_keep(chain: BankChain) -> String {
    let last = block(chain.height());
    match chain.holders().len() {
        0 => format!(
            "The chain was committed up to {last}, which no disk has any more. A restart cannot bring it back."
        ),
        disks => format!(
            "Only a running server can answer. The committed {last} is still on {}.",
            count_in_words(disks, "disk")
        ),
    }
}

fn fate(spoiled: Spoiled) -> &'static str {
    match (spoiled.are_lost, spoiled.are_damaged) {
        (true, true) => "lost or damaged",
        (false, true) => "damaged, and discarded",
        (_, false) => "lost",
    }
}
