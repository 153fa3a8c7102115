//! The tests, in the order in which they run.

mod accessibility;
mod branches;
mod classroom;
mod faults;
mod finder;
mod hosting;
mod input;
mod lab;
mod layout;
mod learn;
mod log_viewer;
mod paper;
mod previous;
mod random;
mod recovery;
mod released;
mod repair;
mod search;
mod share;
mod slow_machine;
mod storage;
mod workspace;
mod writers;

use e2e::Page;
use std::pin::Pin;

/// A test of the page.
pub struct Test {
    pub name: &'static str,
    pub run: for<'a> fn(&'a Page) -> Pin<Box<dyn Future<Output = ()> + 'a>>,
}

/// Names each test after its function.
macro_rules! tests {
    ($($topic:ident::$name:ident),* $(,)?) => {
        &[$(Test { name: stringify!($name), run: |page| Box::pin($topic::$name(page)) }),*]
    };
}

/// What must work in every browser. These tests use no developer tools of Chromium's.
pub const FOR_EVERY_BROWSER: &[&str] = &[
    "money_moves_from_the_picture",
    "the_bank_survives_a_reload",
    "a_cached_page_loses_no_payment",
    "released_banks_are_replaced_and_restored",
    "starting_again_in_a_full_storage_loses_nothing",
    "a_lesson_is_read",
    "the_keyboard_is_enough",
    "fast_typing_loses_no_key",
    "the_past_can_be_branched",
    "a_link_cut_one_way_is_seen",
    "back_and_forward_stay_on_the_site",
    "the_address_follows_a_burst_of_edits",
    "a_failure_is_found_beside_the_bank",
];

/// These run in Firefox too. WebKit cannot be told to resolve a name to loopback.
pub const OVER_PLAIN_HTTP: &[&str] =
    &["two_tabs_without_locks_lose_no_payment", "a_link_is_copied_over_plain_http"];

/// All tests.
pub const TESTS: &[Test] = tests![
    finder::finder_agrees_with_chromium,
    layout::the_page_opens,
    layout::the_page_fits_its_window,
    layout::a_crowd_has_room,
    layout::a_tablet_reaches_the_workspace,
    layout::the_theme_is_kept,
    input::money_moves_from_the_picture,
    input::the_keyboard_is_enough,
    input::the_top_bar_can_be_skipped,
    input::fast_typing_loses_no_key,
    input::fingers_are_enough,
    input::scripts_use_the_page,
    random::no_press_stops_the_engine,
    accessibility::nobody_is_kept_out,
    accessibility::motion_can_be_reduced,
    accessibility::a_room_follows,
    faults::why_is_answered,
    faults::a_stuck_payment_is_freed,
    faults::load_and_chaos_are_part_of_the_run,
    faults::the_clock_says_when_it_cannot_keep_up,
    faults::a_liar_is_convicted,
    faults::servers_are_cut_off_and_rejoin_one_by_one,
    paper::a_message_has_the_papers_names,
    paper::a_server_has_the_papers_names,
    paper::a_lesson_shows_the_papers_names,
    paper::the_papers_terms_are_found,
    paper::a_phone_has_a_legend,
    branches::the_past_can_be_branched,
    branches::two_branches_are_compared,
    workspace::the_ledger_shows_all_logs,
    workspace::a_stored_block_is_tampered_with,
    workspace::the_diagram_leads_to_its_events,
    workspace::the_clients_history_shows_the_first_error,
    workspace::charts_are_read,
    workspace::a_link_cut_one_way_is_seen,
    learn::the_page_opens_a_lesson,
    learn::a_lesson_is_read,
    learn::a_clicker_leads_through_a_lesson,
    learn::the_tour_fits_a_phone,
    learn::a_challenge_is_won,
    learn::the_bank_waits_behind_two_lessons,
    learn::back_cancels_a_lesson_that_is_loading,
    lab::an_exercise_is_answered_and_played,
    lab::logs_are_typed,
    lab::a_repair_is_followed_on_a_phone,
    lab::back_and_forward_stay_on_the_site,
    lab::the_address_follows_a_burst_of_edits,
    slow_machine::a_slow_lab_loses_no_key,
    slow_machine::a_slow_pay_form_pays_what_was_typed,
    slow_machine::slow_settings_take_what_was_typed,
    slow_machine::a_slow_share_form_keeps_every_field,
    slow_machine::a_slow_workspace_keeps_every_field,
    slow_machine::a_slow_editor_plays_what_was_typed,
    classroom::a_lesson_shows_a_view_and_a_second_run,
    classroom::a_solved_challenge_is_homework,
    classroom::altered_homework_is_not_shown_as_solved,
    classroom::a_lesson_is_shared_at_a_step_and_printed,
    classroom::a_notice_stays_on_a_phone,
    classroom::a_room_sees_the_quiz,
    classroom::the_editor_has_a_reference_and_spoils_nothing,
    share::a_shared_link_shows_the_same_run,
    share::a_link_that_is_broken_changes_nothing,
    share::a_file_is_imported,
    share::the_picture_is_saved,
    log_viewer::a_foreign_log_is_judged,
    log_viewer::several_logs_are_diagnosed_and_kept,
    log_viewer::a_tests_failure_is_drawn,
    log_viewer::unread_lines_get_a_pattern,
    log_viewer::logs_are_taken_from_the_command_line,
    search::a_failure_is_found_beside_the_bank,
    search::a_search_is_cancelled,
    search::a_search_that_finds_nothing_says_so,
    search::a_failure_is_found_without_a_network,
    search::a_search_that_cannot_run_says_why,
    search::a_search_is_accessible,
    recovery::nothing_is_lost_by_a_slip,
    recovery::the_bank_survives_a_reload,
    recovery::an_unanswered_request_survives_a_reload,
    recovery::a_killed_browser_loses_nothing,
    recovery::a_bug_loses_nothing,
    previous::released_banks_are_replaced_and_restored,
    previous::keeping_a_shared_run_keeps_the_old_bank,
    previous::starting_again_in_a_full_storage_loses_nothing,
    previous::a_bank_that_fills_the_storage_can_be_left,
    previous::the_previous_bank_survives_a_killed_browser,
    repair::a_repair_can_be_undone,
    repair::a_repair_can_be_cancelled,
    repair::one_disk_can_be_slow,
    repair::a_server_without_its_vote_comes_back_as_a_learner,
    storage::what_cannot_be_read_is_named,
    storage::what_is_deleted_is_missed,
    storage::a_storage_that_fails_is_told_of,
    storage::one_tab_keeps_the_bank,
    storage::a_missing_journal_is_reported,
    storage::persistence_is_requested_with_the_first_payment,
    writers::a_cached_page_loses_no_payment,
    writers::two_tabs_without_locks_lose_no_payment,
    writers::a_superseded_tab_writes_nothing,
    released::released_runs_open_through_every_entrance,
    released::released_links_open_a_step_a_solution_and_the_lab,
    released::files_open_as_people_save_them,
    released::a_newer_bank_is_left_untouched,
    faults::each_new_bank_has_its_own_keys,
    share::a_link_is_copied_over_plain_http,
    layout::colours_do_without_light_dark,
    hosting::the_page_opens_without_a_network,
    hosting::a_half_published_version_is_not_shown,
    hosting::a_foreign_script_does_not_run,
];
