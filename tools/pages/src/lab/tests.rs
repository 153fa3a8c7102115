//! Tests of the Log lab's state: answering questions, editing logs and sharing them by URL.

use super::{Change, Lab, Question, Quiz};
use raftbank_bank::base::{ServerId, Term};
use raftbank_lab::{Backup, MAX_ENTRIES, Notation, ReadError};
use std::assert_matches;

fn server(number: u8) -> ServerId {
    ServerId::new(number).unwrap()
}

fn answer(lab: &mut Lab, choices: &[usize]) {
    choices.iter().for_each(|choice| lab.apply(Change::Choose(*choice)));
    lab.apply(Change::Check);
}

fn paste(text: &str, question: Question) -> Lab {
    let mut lab = Lab::paste(text, &[]).unwrap();
    lab.apply(Change::Ask(question));
    lab
}

fn quiz(lab: &Lab) -> &Quiz {
    lab.quiz.as_ref().unwrap()
}

fn right_choices(lab: &Lab) -> Vec<&str> {
    let right = quiz(lab).choices.iter().filter(|choice| choice.is_true == Some(true));
    right.map(|choice| choice.label.as_str()).collect()
}

#[test]
fn the_first_mistake_is_explained_and_an_edit_clears_the_answer() {
    let mut lab = Lab::open("lab");
    answer(&mut lab, &[0, 1, 2, 3]);
    let marks: Vec<_> = (0..5).filter_map(|choice| lab.is_right(choice)).collect();
    assert_eq!(marks, [true, true, true, false, false]);
    assert_eq!(lab.explanation().unwrap().candidate, Some(server(4)));

    let mut cells = lab.cells.clone();
    let next = cells.next((3, 0));
    lab.apply(Change::Logs(cells.clone()));
    assert!(lab.explained.is_some(), "an empty cell is no entry");
    cells.type_into(next, "3");
    lab.apply(Change::Logs(cells));
    assert!(lab.explained.is_none() && lab.ticked.is_empty());
    assert_eq!(lab.fragment(), "lab=1.2.4-1.2-1.2-1.3-1.3&ask=election");
}

#[test]
fn a_given_current_term_is_asked_about_and_played() {
    let lab = Lab::open("lab=2.2-2-2&terms=S1-9&ask=occur");
    assert_eq!(lab.quiz.as_ref().unwrap().choices[1].label, "Only with an election after term 9");
    let start = lab.playable().unwrap();
    let logs: Vec<_> = start.logs.iter().map(Vec::as_slice).collect();
    let simulation = raftbank_sim::sim::given_logs::start_in_term(&logs, start.term, 1).unwrap();
    assert_eq!(simulation.world().view().servers[2].term.map(|term| term.0), Some(9));
}

#[test]
fn an_unsafe_entry_comes_with_the_future_that_overwrites_it() {
    let mut lab = Lab::open("lab=1.2.4-1.2-1.2-1-1.3&ask=safe");
    answer(&mut lab, &[0, 1]);
    assert_eq!(lab.quiz.as_ref().unwrap().choices[1].label, "t2 at index 2");
    assert_eq!(lab.playable().unwrap().candidate, Some(server(5)));
    lab.apply(Change::Step(Some(0)));
    assert_eq!(lab.shown_step().unwrap().after.to_code(), "1.3.5-1.3.5-1.3.5-1-1.3.5");
}

#[test]
fn a_link_opens_the_same_exercise() {
    let mut lab = Lab::open("lab");
    lab.apply(Change::Ask(Question::Repair));
    lab.apply(Change::Leader(server(5)));
    lab.apply(Change::Follower(server(2)));
    let fragment = lab.fragment();
    assert_eq!(fragment, "lab=1.2.4-1.2-1.2-1-1.3&ask=repair&leader=S5&follower=S2");
    assert_eq!(Lab::open(&fragment).fragment(), fragment);
    let unelectable = Lab::open("lab=1.2-1.2-1&ask=repair&leader=S3&follower=S9");
    assert_eq!(unelectable.fragment(), "lab=1.2-1.2-1&ask=repair&leader=S1&follower=S3");
    assert!(quiz(&unelectable).prompt.starts_with("S3 cannot win"));
}

#[test]
fn every_question_survives_its_link_with_names_notes_and_unknown_logs() {
    let text = "index 30 31 32\nAnn (leader, term 6): 1 3 3\nBo: 1 3 (down)\nCy: 1 2 2";
    for question in Question::ALL {
        let mut lab = paste(text, question);
        lab.apply(Change::ClusterSize(Some(5)));
        lab.apply(Change::Backup(Backup::Fast));
        let opened = Lab::open(&lab.fragment());
        let shown =
            |lab: &Lab| (quiz(lab).prompt.clone(), quiz(lab).answer.clone(), lab.fragment());
        assert_eq!(shown(&opened), shown(&lab));
        assert_eq!(opened.logs(), lab.logs());
        assert!(!quiz(&lab).choices.is_empty(), "{}", quiz(&lab).prompt);
        assert!(lab.playable().is_none(), "two logs are unknown");
    }
}

#[test]
fn the_size_of_the_cluster_changes_the_answer_and_the_lab_says_so() {
    let mut lab = paste("1 4 4 6\n1 7 7", Question::Occurrence);
    assert_eq!(right_choices(&lab), ["No"]);
    lab.apply(Change::Choose(0));
    assert!(lab.explanation().unwrap().reasons[0].contains("holds for a cluster of 2 servers"));
    lab.apply(Change::ClusterSize(Some(5)));
    assert_eq!(right_choices(&lab), ["Yes"]);
    assert_eq!(lab.servers().len(), 5);
}

#[test]
fn servers_that_are_down_neither_win_nor_vote() {
    let mut lab = paste("1 3 3; 1 3 3; 1 3; 1; 1", Question::Election);
    assert_eq!(right_choices(&lab), ["S1", "S2", "S3"]);
    [1, 2].into_iter().for_each(|number| lab.apply(Change::ToggleDown(server(number))));
    assert_eq!(right_choices(&lab), ["S3"]);
    assert_eq!(lab.playable().unwrap().down, [server(1), server(2)]);
}

#[test]
fn a_leader_commits_by_counting_only_in_its_own_term() {
    let mut lab = paste("1 3 3; 1 3 3; 1 3 3", Question::Commit);
    assert_eq!(right_choices(&lab), ["To index 3"]);
    lab.apply(Change::CurrentTerm(server(1), Some(Term(6))));
    assert_eq!(right_choices(&lab), ["Not at all"]);
    lab.apply(Change::CurrentTerm(server(1), Some(Term(2))));
    assert!(quiz(&lab).choices.is_empty() && quiz(&lab).prompt.contains("at least 3"));
}

#[test]
fn each_field_of_a_message_changes_the_followers_answer() {
    let mut lab = paste("1 3 3 3", Question::Append);
    for (field, text, right) in [
        (4, "4", &["It accepts, and keeps its log"][..]),
        (3, "3 3 3 3", &["It accepts, and only appends"]),
        (3, "2", &["It accepts, deletes and appends"]),
        (2, "2", &["It rejects the message"]),
        (1, "x", &[]),
    ] {
        lab.apply(Change::Field(field, text.to_owned()));
        assert_eq!(right_choices(&lab), right, "{}", quiz(&lab).prompt);
    }
    assert_eq!(quiz(&lab).prompt, "prevLogIndex takes one whole number.");
}

#[test]
fn fast_backup_needs_fewer_rejections() {
    let mut lab = paste("1 3 3 3; 1 2 2 2 2", Question::Repair);
    assert_eq!(right_choices(&lab), ["3"]);
    lab.apply(Change::Backup(Backup::Fast));
    assert_eq!(right_choices(&lab), ["1"]);
}

#[test]
fn an_ambiguous_paste_is_loaded_once_a_reading_is_chosen() {
    let text = "7 8 9; 2; 2 2 3; 2 2 6";
    assert_matches!(Lab::paste(text, &[]).err(), Some(ReadError::Ambiguous(_)));
    let mut lab = Lab::paste(text, &[Notation::Heading]).unwrap();
    assert!(lab.reading.as_ref().unwrap().starts_with("Read as 3 logs from index 7"));
    lab.apply(Change::Ask(Question::Safety));
    assert_eq!(right_choices(&lab), ["t2 at index 7", "t2 at index 8"]);
}

#[test]
fn bad_input_stays_in_its_cell() {
    for lab in [Lab::open("lab=1.x.2-1"), paste("t1 x t2\n1", Question::Election)] {
        assert_eq!(lab.cells.rows()[0], ["1", "x", "2"]);
        assert_eq!([0, 1, 2].map(|column| lab.cells.is_bad((0, column))), [false, true, false]);
        assert!(lab.playable().is_none());
    }
    assert!(["1 ".repeat(31), "1\n".repeat(10)].iter().all(|text| Lab::paste(text, &[]).is_err()));
    assert!(Lab::open(&format!("lab=1{}", "-1".repeat(99))).quiz.is_err());
}

#[test]
fn any_text_in_a_cell_survives_the_address() {
    for text in ["x", "0", "-", "1.5", "2-3", "a&ask=safe", "%2E", "_2E", "#)", "é李", "1000000"]
    {
        let mut lab = Lab::open("lab=1-1.2.3&names=Ann.Bo&down=S2");
        let mut cells = lab.cells.clone();
        cells.type_into((0, 0), text);
        cells.type_into((1, 0), "");
        cells.type_into((1, 2), text);
        lab.apply(Change::Logs(cells));
        let opened = Lab::open(&raftbank_input::repair_fragment(&lab.fragment()));
        assert_eq!(opened.cells, lab.cells);
        assert_eq!((opened.layout, opened.givens), (lab.layout, lab.givens));
    }
}

#[test]
fn a_paste_into_a_cell_pushes_no_entry_off_its_row() {
    let mut cells = Lab::open("lab=1.8.9").cells;
    cells.type_into((0, 0), &"2 ".repeat(MAX_ENTRIES));
    assert_eq!(cells.rows()[0][MAX_ENTRIES - 2..], ["2", "8", "9"]);
}

#[test]
fn a_space_moves_to_the_next_cell() {
    let mut cells = Lab::open("lab=1").cells;
    assert_eq!(cells.type_into((0, 0), "1 "), (0, 1));
    assert_eq!(cells.type_into((0, 1), " "), (0, 1));
    assert_eq!(cells.type_into((0, 1), "t2, t2, 3"), (0, 3));
    assert_eq!(cells.append(0), (0, 4));
    assert_eq!(cells.logs().unwrap().to_code(), "1.2.2.3.3");
}

#[test]
fn logs_that_break_log_matching_are_neither_repaired_nor_played() {
    for question in ["safe", "repair"] {
        let mut lab = Lab::open(&format!("lab=1.2.3-1.1.3-1&ask={question}"));
        lab.apply(Change::Check);
        assert!(lab.explained.is_none() && lab.playable().is_none());
        assert!(
            lab.quiz.unwrap().prompt.contains("Log Matching: S1 and S2 both have t3 at index 3")
        );
    }
}
