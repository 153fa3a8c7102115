//! Tests of the Log lab's state: answering questions, editing logs and sharing them by URL.

use super::{Cells, Change, Lab, Question};
use crate::base::ServerId;

fn server(number: u8) -> ServerId {
    ServerId::new(number).unwrap()
}

fn answer(lab: &mut Lab, choices: &[usize]) {
    choices.iter().for_each(|choice| lab.apply(Change::Choose(*choice)));
    lab.apply(Change::Check);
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
    assert_eq!(lab.fragment().unwrap(), "lab=1.2.4-1.2-1.2-1.3-1.3&ask=election");
}

#[test]
fn an_unsafe_entry_comes_with_the_future_that_overwrites_it() {
    let mut lab = Lab::open("lab=1.2.4-1.2-1.2-1-1.3&ask=safe");
    answer(&mut lab, &[0, 1]);
    assert_eq!(lab.quiz.as_ref().unwrap().choices[1].label, "t2 at index 2");
    assert_eq!(lab.playable().unwrap().1, Some(server(5)));
    lab.apply(Change::Step(Some(0)));
    assert_eq!(lab.shown_step().unwrap().after.to_code(), "1.3.5-1.3.5-1.3.5-1-1.3.5");
}

#[test]
fn a_link_opens_the_same_exercise() {
    let mut lab = Lab::open("lab");
    lab.apply(Change::Ask(Question::Repair));
    lab.apply(Change::Leader(server(5)));
    lab.apply(Change::Follower(server(2)));
    let fragment = lab.fragment().unwrap();
    assert_eq!(fragment, "lab=1.2.4-1.2-1.2-1-1.3&ask=repair&leader=S5&follower=S2");
    assert_eq!(Lab::open(&fragment).fragment().unwrap(), fragment);
    let unelectable = Lab::open("lab=1.2-1.2-1&ask=repair&leader=S3&follower=S9");
    assert_eq!(unelectable.quiz.unwrap().pair, Some((server(1), server(3))));
}

#[test]
fn bad_input_stays_in_its_cell() {
    for lab in [Lab::open("lab=1.x.2-1"), {
        let mut lab = Lab::open("lab");
        lab.apply(Change::Logs(Cells::paste("t1 x t2\n1").unwrap()));
        lab
    }] {
        assert_eq!(lab.cells.rows()[0], ["1", "x", "2"]);
        assert_eq!([0, 1, 2].map(|column| lab.cells.is_bad((0, column))), [false, true, false]);
        assert!(lab.playable().is_none() && lab.fragment().is_none());
    }
    assert!(Cells::paste(&"1 ".repeat(31)).is_err() && Cells::paste(&"1\n".repeat(10)).is_err());
    assert!(Lab::open(&format!("lab=1{}", "-1".repeat(99))).quiz.is_err());
}

#[test]
fn a_space_moves_to_the_next_cell() {
    let mut cells = Cells::paste("1").unwrap();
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
