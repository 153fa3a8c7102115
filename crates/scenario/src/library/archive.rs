//! The lessons of the first release. The course no longer lists them, but they can still be played
//! by name, so their titles and sentences stay as released.

use super::registry::lessons;
use super::{Chapter, Entry};

/// The archived lessons. A row is `"name": title, summary, search keywords;`, and the line above a
/// group of rows names their chapter and folder.
pub(super) const ARCHIVE: &[Entry] = lessons! {
    Idea "archive/":
        "first_election": "The first election",
            "Servers that have just come up elect one leader among themselves, and nobody tells them whom.", "";
        "transfer_from_click_to_commit": "A transfer's whole way",
            "A transfer is asked for, relayed, mined, copied to a majority, committed, and only then answered.", "";
        "transfers_are_pipelined_and_may_be_reordered": "Many transfers at once",
            "Several transfers of one client are under way at once; delays reorder them, and each is paid once.", "";
        "two_clients_drain_one_account": "Two clients, one account",
            "Two transfers that an account could pay only one of: the chain's order decides, nothing is overdrawn.", "";
        "refusals_wait_for_their_commit": "Refusals wait for their block",
            "That the money is not there is told only once the block that says so is committed.", "";
        "resends_never_pay_twice": "Paid once",
            "However often a request is sent, relayed and doubled on its way, it is paid once.", "";
        "split_vote": "A split vote",
            "When two servers stand at once, the votes may split so that nobody wins; random timers end it.", "";
        "single_server_is_its_own_majority": "Alone",
            "A cluster of one elects itself, confirms by itself, and comes back from its disk.", "";
        "original_program": "The original program",
            "The settings of the original program: seconds of delay, and a bank all the same.", "";
    Failures "archive/":
        "follower_crashes_and_catches_up": "A follower catches up",
            "A follower that was down gets the blocks it missed, and the bank goes on without it meanwhile.", "";
        "leader_crashes_and_nothing_is_lost": "The leader crashes",
            "When the leader crashes another takes over; what was acknowledged stays, what was not is paid once.", "";
        "without_a_majority_nothing_commits": "Majority lost, and back",
            "Without a majority nothing is confirmed; once it is back, the waiting request is paid once.", "";
        "power_cut_loses_nothing": "Power cut",
            "When the power fails for the whole cluster, everything acknowledged is still there afterwards.", "";
        "every_role_restarts_from_disk": "Every role restarts",
            "A leader, a follower and a candidate each come back from their disks with their term, vote and log.", "";
        "full_disk_stops_one_server_alone": "A full disk",
            "A server whose disk is full stops rather than promise what it cannot keep; the others go on.", "";
        "slow_disk": "A slow disk",
            "A server answers only when its disk has synced, so a slow disk delays every answer, and loses none.", "";
        "edited_block_is_refused_on_restart": "Somebody edits a block",
            "A block that somebody edited on the disk is refused on restart, by name; the others go on.", "";
        "tampered_block_is_refused_and_sent_again": "A block altered on its way",
            "A block that somebody alters on its way, with all checksums mended, is refused by who receives it.", "";
        "minority_leader_cannot_commit_and_its_late_block_is_dropped": "A leader in the minority",
            "A leader cut off from its quorum must not confirm; the retry must pay once.", "";
        "even_split_of_four_stops_both_sides": "An even split",
            "In an even split of four servers neither half has a majority: neither confirms anything.", "";
        "partition_after_partition": "Partition after partition",
            "A new partition replaces the one before it; the majority goes on in each.", "";
        "one_way_link_keeps_the_bank_going": "A one-way link",
            "A link that works one way only never stops the bank: at worst it costs the leader an election.", "";
        "bridge_partition": "A bridge",
            "Two halves that meet in one server alone still have a majority: the bridge belongs to both.", "";
        "returning_server_disrupts_nobody": "A server returns",
            "A server that was alone asks before it stands, learns that it could not win, and disrupts nobody when it returns.", "";
        "mining_race_lost_by_a_deposed_leader": "A mining race",
            "A leader that is deposed while it mines gives the work up, and the new leader's block stands.", "";
        "clients_stand_outside_partitions": "Clients in a partition",
            "Clients reach every server in a partition, unless they are put into a group.", "";
        "lossy_network_delivers_in_the_end": "A network that loses a third",
            "With a third of all messages lost and a third doubled, every request is still answered, and paid once.", "";
        "flapping_network": "A flapping network",
            "A network that fails and heals again and again costs elections and time, and never money.", "";
        "deposed_leader_answers_no_balance": "A deposed leader is asked",
            "A leader in the minority never answers a balance check, for it cannot know whether it still leads.", "";
        "figure_7": "Figure 7",
            "Followers may lack entries of the leader, have more than it, or both; the leader makes them all alike.", "";
        "figure_8": "Figure 8",
            "Figure 8 of the paper: a block of an older term that a majority has is not committed by counting.", "";
        "rolling_restart": "A rolling restart",
            "All servers are restarted one after the other, and the bank is open all the time.", "";
        "planned_stop_hands_leadership_over_first": "A planned stop",
            "A leader that is stopped on purpose hands over first, so nobody waits for an election timeout.", "";
        "server_long_away_gets_a_snapshot": "Long away",
            "A server that was away for longer than the others keep their blocks gets a snapshot and what follows it.", "";
        "new_server_learns_first_and_then_votes": "A new server",
            "A new server first learns the chain without a vote; then it becomes a voter, by way of joint consensus.", "";
        "leader_that_is_removed_hands_over_and_leaves": "The leader is removed",
            "A leader that is not among the new members leads until they are committed, and then makes room.", "";
    Challenges "archive/":
        "depose_the_leader": "Depose the leader",
            "A leader can lose its office without losing anything else: it must hear from a majority.", "";
        "drop_a_block": "Make a block be dropped",
            "A block that was mined and not committed may have to go.", "";
        "elect_the_third": "Elect S3",
            "Who hears nothing stands for election, and who hears a leader votes for nobody.", "";
        "read_what_is_gone": "Read what is gone",
            "Without a confirmation that it still leads, a deposed leader tells clients what was true before.", "";
};
