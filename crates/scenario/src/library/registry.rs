//! The table of all lessons in reading order: file name, title, summary and search keywords.

use super::{Chapter, Entry};

/// Builds a list of entries from a chapter and its folder, followed by one row for each lesson. The
/// text is compiled in, except on the page, which fetches it.
macro_rules! lessons {
    ($($chapter:ident $folder:literal: $($name:literal: $title:literal, $summary:literal, $words:literal;)*)*) => {
        &[$($(Entry {
            name: $name,
            chapter: Chapter::$chapter,
            title: $title,
            summary: $summary,
            words: $words,
            file: concat!($folder, $name, ".txt"),
            #[cfg(not(target_arch = "wasm32"))]
            text: include_str!(concat!($folder, $name, ".txt")),
        },)*)*]
    };
}

pub(super) use lessons;

/// All lessons and challenges, preceded by the tour.
pub const LIBRARY: &[Entry] = lessons! {
    Tour "":
        "tour": "The tour",
            "From one server to a forgery, one idea at a time.",
            "introduction start demo what is raft consensus blockchain leader commits term hash";
    Idea "idea/":
        "one_bank_five_servers": "One bank, five servers",
            "One computer can fail. Raft keeps copies on several, and keeps them in agreement.",
            "copies replication backup what is raft consensus chain genesis block";
        "when_is_a_payment_final": "When is a payment committed?",
            "A payment is committed once the leader that recorded it has replicated it to a majority.",
            "commit finality quorum durable";
        "why_more_than_half": "Why more than half?",
            "Any two majorities share a server, so a new majority cannot overlook a committed payment.",
            "quorum majority overlap intersect";
    Elections "elections/":
        "nobody_is_in_charge": "Nobody is in charge",
            "A server that hears from no leader within its election timeout starts an election.",
            "leader election vote heartbeat timeout RequestVote candidate follower";
        "why_the_timers_are_random": "Why election timeouts are random",
            "Without random election timeouts, all servers start elections at once and split the vote, again and again.",
            "split vote election timeout timers";
        "choosing_the_timeout": "Choosing the election timeout",
            "The election timeout must be far above a round trip. A wrong one stops the bank, but loses nothing.",
            "timing broadcast time latency slow network MTBF availability";
        "terms": "Terms",
            "A term is a number that only grows, and distinguishes old leaders from new ones.",
            "epoch generation fencing currentTerm";
        "one_vote_each_on_paper": "One vote per term",
            "A server writes its vote to disk first; one that forgets can elect two leaders.",
            "persist vote disk double votedFor Election Safety";
        "who_may_lead": "Who may lead",
            "A vote needs a chain at least as up to date as the voter's: last term first, then length.",
            "election restriction up to date RequestVote lastLogTerm lastLogIndex";
    Agreement "agreement/":
        "a_payments_journey": "A payment's journey",
            "A payment goes to the leader, into a block and onto a majority of the disks before it is answered.",
            "log replication append latency commit AppendEntries entry index commitIndex leaderCommit mining nonce";
        "many_at_once": "Many at once",
            "Payments may overtake each other; the chain's order decides.",
            "order concurrency race pipeline state machine apply lastApplied";
        "repairing_a_chain": "Repairing a chain",
            "The leader's chain wins: it finds the last block that a follower shares, and replaces what conflicts.",
            "log matching conflict overwrite truncate AppendEntries nextIndex matchIndex prevLogIndex prevLogTerm";
        "logs_that_differ": "Figure 7: logs that differ",
            "A follower may lack blocks, have extra ones, or both. The leader makes all logs like its own.",
            "figure 7 5.3 5.4.1 fast backup roll-back rollback nextIndex";
        "paid_twice": "Paid twice?",
            "A retry carries the same serial number, so it moves the money once.",
            "double payment retry duplicate idempotent exactly once serial number dissertation";
        "old_blocks_do_not_count": "Old blocks do not count",
            "Figure 8: a block from an older term can be replaced although a majority has it.",
            "figure 8 commit rule former term";
        "late_messages": "Late messages",
            "A late AppendEntries deletes no matching block, and a late acknowledgement can let a deposed leader commit.",
            "delayed reordered stale duplicate truncate old leader";
        "reading_is_harder_than_it_looks": "Reading is harder than it looks",
            "A leader may have been replaced without knowing it, so it checks before it reports a balance.",
            "stale read linearizable readindex balance";
    Failures "failures/":
        "the_leader_crashes": "The leader crashes",
            "When the leader crashes, the others elect a new one, and the payment still goes through, once.",
            "failover crash election";
        "a_follower_catches_up": "A follower catches up",
            "A follower that was down gets the blocks it missed while the bank stays open.",
            "restart lag replication";
        "two_leaders_at_once": "Two leaders at once",
            "Two servers may both think that they lead; only the one with a majority can commit a payment.",
            "split brain network partition";
        "an_even_split": "An even split",
            "In an even split of four servers neither half has a majority, so neither can commit a payment.",
            "partition even number quorum four";
        "the_majority_is_lost": "The majority is lost",
            "Without a majority nothing is committed; once it is back, the waiting payment goes through.",
            "quorum unavailable cap";
        "a_one_way_link": "A one-way link",
            "A server that cannot hear from the leader unseats it, unless those that can hear it refuse their votes.",
            "asymmetric partition pre-vote check-quorum dissertation";
        "a_third_gets_lost": "One message in three is lost",
            "With a third of all messages lost, every payment still goes through, once.",
            "packet loss lossy network retry";
        "a_loose_cable": "A loose cable",
            "A network that fails and heals over and over costs elections and time, never money.",
            "flapping network unstable";
        "a_slow_disk": "A slow disk",
            "A server acknowledges a block only once it is on disk, so slow disks delay every payment.",
            "fsync latency sync";
        "a_full_disk": "A full disk",
            "A server whose disk is full stops, and the others go on.",
            "storage space quota";
        "a_power_cut": "A power cut",
            "When the power fails everywhere, every committed payment is still there afterwards.",
            "outage blackout durable recovery";
        "what_a_server_saves": "What a server must save",
            "A server must save currentTerm, votedFor and its log. It can recover everything else.",
            "persistent volatile state stable storage forget lastApplied commitIndex nextIndex matchIndex";
        "a_damaged_disk": "A damaged disk",
            "A server that lost a block votes only for a candidate that has it, until it is repaired.",
            "repair corruption recovery amnesia lost data learner dissertation";
        "restart_them_all": "Restart them all",
            "All servers can restart one after the other while the bank stays open.",
            "rolling restart upgrade maintenance handover leadership transfer";
        "snapshots": "Snapshots",
            "A snapshot replaces old blocks, and the leader sends it to a follower that is too far behind.",
            "log compaction InstallSnapshot lastIncludedIndex lastIncludedTerm";
        "changing_the_members": "Changing the members",
            "To replace a server, the bank passes through a time in which old and new members must both agree.",
            "membership change configuration joint consensus learner add remove server";
        "one_server_at_a_time": "One server at a time",
            "A leader that has committed a block of its own term can add or remove one server without joint consensus.",
            "membership change configuration add remove leader dissertation errata";
    Chain "chain/":
        "what_a_hash_holds_together": "What a hash holds together",
            "Each block contains the hash of the one before it, so changing one means redoing all later ones.",
            "blockchain tamper fingerprint parent previous hash SHA-256";
        "nonce_and_difficulty": "Nonce and difficulty",
            "Mining tries nonces until a block's hash meets the difficulty. Each extra zero bit doubles the average work.",
            "proof of work mining miner target hash rate bitcoin";
        "why_a_bank_needs_consensus": "Why a bank needs consensus",
            "Two payments can spend the same money, so all servers must agree on which came first.",
            "double spend order no consensus bitcoin";
        "forks_and_the_longest_chain": "Forks and the longest chain",
            "Raft resolves a fork in favour of the newer leader. Bitcoin keeps the branch with the most work.",
            "bitcoin nakamoto consensus reorganization reorg stale block orphan partition mempool";
        "confirmations_and_the_double_spend": "Confirmations and the double spend",
            "A committed payment is final. A confirmed one can be reversed, though each further confirmation makes that less likely.",
            "bitcoin nakamoto finality reversed payment hash rate race 51% attack";
        "what_the_work_is_for": "What proof of work is for",
            "Under Raft, proof of work decides nothing and barely slows a forger. In Bitcoin, it is how miners vote.",
            "mining bitcoin nakamoto longest chain sybil rewrite forge";
        "tampering": "Tampering",
            "A server refuses a block that was changed in transit, and one that was changed on its own disk.",
            "tamper corrupt attack man in the middle";
        "one_lie_can_lose_a_payment": "One lie can lose a payment",
            "One server that lies can lose a committed payment, but its own signatures convict it.",
            "liar byzantine signature malicious";
        "who_signed_what": "Who signed what",
            "A leader that sends out two different chains has signed both, so anybody can prove that it lied.",
            "liar equivocation signature proof accountability";
        "to_forget_is_to_lie": "To forget is to lie",
            "A server that forgets its vote signs another one, and nobody can tell that from a lie.",
            "liar persist vote signature";
        "what_nobody_can_prove": "What nobody can prove",
            "A leader that ignores a payment signs nothing, so nobody can prove it.",
            "liar censorship silence omission";
    Rules "rules/":
        "election_restriction": "Vote only for up-to-date chains",
            "A server that votes without comparing chains can elect a leader that erases a committed block.",
            "up to date vote Leader Completeness lastLogTerm";
        "commit_current_term": "Count only blocks of your own term",
            "A leader that counts the copies of an older term's block commits a block that can still be replaced.",
            "figure 8";
        "append_consistency": "A new block must fit",
            "A follower that takes any next block ends up with a chain that nobody else has.",
            "log matching consistency check AppendEntries prevLogIndex prevLogTerm";
        "persistent_vote": "Save your vote first",
            "A server that forgets its vote in a crash votes twice in one term, and two are elected.",
            "double vote votedFor";
        "persistent_log": "Save before you acknowledge",
            "Servers that acknowledge a block before it is on disk can lose it in a power cut.",
            "fsync durable";
        "step_down": "A higher term wins",
            "An old leader that keeps leading in the new term is a second leader of that term.",
            "old leader";
        "term_increase": "A new term for every election",
            "A candidate that asks for votes in a term that already has a leader can win that term again.",
            "epoch";
        "read_confirmation": "Ask before you answer",
            "A leader that does not ask if it still leads can report a balance that is no longer true.",
            "stale read linearizable";
        "exactly_once": "Pay each request once",
            "If the bank does not remember requests, a retried payment is paid twice.",
            "double payment duplicate idempotent";
        "receipts_in_log": "A refusal needs a block, too",
            "A refusal that is in no block can be forgotten, and the refused payment can still go through.",
            "refusal overdraft";
        "verification": "Check every block",
            "A follower that checks nothing takes a block that somebody changed in transit.",
            "tamper";
        "joint_consensus": "Old and new members must agree",
            "Adding two members in one step leaves room for two majorities that share no server.",
            "membership reconfiguration joint consensus";
        "pre_vote": "Ask before you start a term",
            "A server that starts new terms while it is cut off pushes out a working leader when it returns.",
            "disruptive server pre-vote prevote extension";
        "check_quorum": "No answers, no leader",
            "A leader that can send but not receive prevents elections, and the bank stalls.",
            "lease one-way check-quorum extension";
        "opening_block": "Start with a block of your own",
            "A new leader that writes no block of its own leaves older payments waiting.",
            "no-op dissertation";
    Challenges "challenges/":
        "lose_money": "Try to make the bank lose money",
            "Crashes and partitions can stop the bank, but it loses money only if a rule or its disks fail.",
            "break free play sandbox faults tamper steal";
        "wake_the_bank": "Wake the bank",
            "Three of five servers are a majority, whichever three they are.",
            "quorum restart";
        "unseat_the_leader": "Unseat the leader",
            "A leader steps down when it sees a higher term or, with check-quorum, hears from no majority.",
            "step down isolate";
        "two_leaders": "Two leaders",
            "An old leader that has not heard of the new one still thinks that it leads.",
            "split brain";
        "take_a_block_back": "Take a block back",
            "A block that is not committed can still be dropped.",
            "overwrite uncommitted";
        "two_cables": "Two cables",
            "Two links connect three servers, and three of five are a majority.",
            "network majority";
        "stop_the_bank": "Stop the bank",
            "A majority of four servers is three, so cutting the right four links leaves the bank without a leader.",
            "partition no leader";
        "make_s3_the_leader": "Make S3 the leader",
            "When the leader is gone, the server that times out first can win the election.",
            "election";
        "get_an_old_balance": "Get an old balance",
            "A leader that does not ask whether it still leads can report a balance that is out of date.",
            "stale read";
        "one_term_two_leaders": "One term, two leaders",
            "A server that forgets its vote in a crash can elect two leaders in one term.",
            "double vote";
        "make_a_payment_vanish": "Make a payment vanish",
            "Figure 8 of the Raft paper: a block of an older term that a majority has can still be replaced.",
            "figure 8 lost";
};
