//! Runs each goldenscript file in this folder as a test.

use crate::runner::ScriptRunner;
use std::path::Path;

/// Defines one test for each script, and one that fails if a script is not listed.
macro_rules! scripts {
    ($($name:ident),* $(,)?) => {
        $(
            #[test]
            fn $name() -> std::io::Result<()> {
                let path = Path::new(SCRIPTS).join(concat!(stringify!($name), ".txt"));
                goldenscript::run(&mut ScriptRunner::new(), path)
            }
        )*

        #[test]
        fn every_script_is_listed() {
            let mut listed = [$(stringify!($name)),*];
            listed.sort_unstable();
            let files = std::fs::read_dir(SCRIPTS).expect("the scripts' folder is there");
            let paths = files.map(|file| file.expect("the directory entry is readable").path());
            let scripts = paths.filter(|path| path.extension().is_some_and(|kind| kind == "txt"));
            let names = scripts.filter_map(|path| Some(path.file_stem()?.to_str()?.to_owned()));
            let mut names: Vec<_> = names.collect();
            names.sort_unstable();
            assert_eq!(names, listed);
        }
    };
}

const SCRIPTS: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/raft_core");

scripts! {
    append_batches_waiting_proposals,
    append_bounded_by_bytes,
    append_bounds,
    append_lost_is_sent_again,
    append_next_reply_replaces_a_lost_one,
    append_overlapping_the_snapshot_is_accepted,
    append_overtaken_is_refused_and_sent_again,
    append_pipelined,
    append_probe_divergent_long,
    append_probe_later_terms,
    append_probe_missing_long,
    append_probes_after_a_loss,
    candidate_follows_the_leader_of_its_term,
    check_quorum_leader_without_answers_steps_down,
    check_quorum_off_keeps_an_isolated_leader,
    check_quorum_voters_stick_to_an_active_leader,
    commit_of_current_term_commits_earlier_entries,
    commit_only_current_term,
    compaction_keeps_later_entries,
    compaction_waits_for_the_disk,
    crash_between_two_writes,
    deposed_leader_steps_down,
    down_follower_no_storm,
    down_server_costs_a_message_a_round,
    duplicate_replies_change_nothing,
    durable_index_ignores_replaced_entries,
    election_prefers_the_complete_log,
    election_split_vote,
    election_three_servers,
    follower_acknowledges_only_what_is_durable,
    follower_commits_only_verified_prefix,
    handover_goes_to_the_first_voter_that_answers,
    inspect_shows_each_roles_state,
    late_answers_still_count,
    late_append_does_not_truncate,
    leader_counts_itself_only_when_durable,
    leader_never_commits_beyond_its_disk,
    malformed_messages_are_ignored,
    members_apply_once_appended,
    members_change_one_at_a_time,
    members_change_survives_a_restart_of_all,
    members_change_survives_the_leader,
    members_change_through_two_majorities,
    members_come_with_a_snapshot,
    members_leader_removes_itself,
    members_learner_is_added_and_promoted,
    members_removed_candidate_deposes_nobody,
    members_removed_candidate_with_the_whole_log_waits,
    members_removed_follower_falls_silent,
    members_removed_server_may_lead_until_committed,
    members_unaware_removed_follower_is_harmless,
    own_vote_counts_only_when_durable,
    prevote_is_refused_to_a_log_that_is_behind,
    prevote_precedes_the_election,
    prevote_returning_server_deposes_nobody,
    prevote_server_in_a_later_term_rejoins,
    prevote_teaches_a_stale_server_the_term,
    read_aborted_on_step_down,
    read_before_a_leader_is_known_is_refused,
    read_continues_during_a_transfer,
    read_in_a_minority_is_not_answered,
    read_on_follower_aborts_when_leader_changes,
    read_on_follower_is_confirmed_by_leader,
    read_on_follower_is_retried_after_a_loss,
    read_on_follower_waits_for_leaders_first_commit,
    read_rounds_are_shared,
    read_stages_are_seen_at_both_ends,
    read_waits_for_own_term,
    reads_on_followers_share_a_round,
    restart_restores_the_commit_index,
    retained_entries_follow_the_snapshot,
    signed_commit_needs_the_membership_at_its_index,
    signed_log_changes_in_one_step,
    signed_log_never_goes_back,
    signed_prevote_of_a_lagging_log_raises_no_term,
    single_server,
    snapshot_below_the_commit_index_is_ignored,
    snapshot_chunk_is_resent_after_a_lost_reply,
    snapshot_chunks_arrive_in_any_order,
    snapshot_duplicate_chunks_are_ignored,
    snapshot_duplicate_replies_resend_nothing,
    snapshot_for_a_silent_follower_is_the_newest,
    snapshot_in_progress_is_finished,
    snapshot_is_restored_before_later_entries,
    snapshot_is_sent_in_chunks,
    snapshot_lost_chunk_is_resent,
    snapshot_of_known_entries_is_not_installed,
    snapshot_replaces_a_log_that_differs,
    snapshot_restarts_after_the_follower_crashes,
    snapshot_restarts_with_a_new_leader,
    snapshot_window_is_resent_from_a_lost_chunk,
    snapshot_window_limits_chunks_in_flight,
    stale_rejection_changes_nothing,
    step_down_off_keeps_the_role,
    transfer_goes_to_the_latest_target,
    transfer_is_given_up_after_an_election_timeout,
    transfer_stale_timeout_now_is_ignored,
    transfer_to_a_named_server,
    transfer_to_a_non_voter_is_refused,
    transfer_waits_until_the_log_is_complete,
    vote_given_late_in_a_term_survives_restart,
    vote_is_given_once_a_term,
    vote_is_sent_only_when_durable,
    vote_survives_restart,
    wiped_follower_is_refilled,
}
