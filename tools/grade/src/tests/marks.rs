//! Tests on generated classes that each student gets the marks that they earned, and no account but
//! their own, however the work is delivered.

use super::archives::zipped;
use super::*;
use crate::merge;
use crate::row::Totals;
use proptest::prelude::*;
use proptest::sample::{Index, select};
use std::assert_matches;
use std::collections::BTreeSet;
use std::sync::LazyLock;
use test_effort::effort;

/// The names are few, so that a class has namesakes, and share words.
const NAMES: [&str; 6] = ["Wei Li", "Li Wei", "Ada King", "Bo King", "Hùng Lê", "Hưng Lê"];

/// The endings that students give their files' names.
const FILES: [&str; 4] = ["link.txt", "hw1_question_2_3_a.txt", "raft_question_1.txt", "1_2_a.txt"];

/// Two lessons with one question each, and the right answers.
static LESSONS: LazyLock<[LessonWork; 2]> =
    LazyLock::new(|| ["terms", "paid_twice"].map(of_course));

#[derive(Clone, Debug)]
struct Student {
    number: usize,
    name: &'static str,
    /// Whether the first answer to each lesson was right.
    is_right: [bool; 2],
    hand_ins: HandIns,
    /// The classmate's link that this student sends too.
    forwards: Option<String>,
    file: &'static str,
}

#[derive(Clone, Copy, Debug, PartialEq)]
enum HandIns {
    /// One link, with only this lesson.
    Once(usize),
    /// The first lesson, and later both.
    Continued,
    /// The first lesson, and later both from another browser, where the first is answered rightly.
    Retried,
}

/// The evidence that a form of delivery gives of who sent a link.
#[derive(Clone, Copy, PartialEq)]
enum Evidence {
    /// The name in the link, and at most something that namesakes share.
    Name,
    /// Something that tells students apart, but may not be enough to join a student's links.
    Label,
    /// The student's own address or number.
    Sender,
    /// The student's own account, which the grader can tell from the names.
    Account,
}

/// The files of a class, as paths and texts.
type Files = Vec<(String, String)>;

impl Student {
    /// Returns the times of the student's answers. No classmate has them.
    fn times(&self) -> std::ops::Range<u64> {
        let start = self.number as u64 * 10;
        start..start + 10
    }

    fn links(&self) -> Vec<String> {
        let work = |lesson: usize, is_right: bool, second: u64| {
            let right = LESSONS[lesson].answers[0].unwrap();
            let option = if is_right { right } else { usize::from(right == 0) };
            with_answer(LESSONS[lesson].clone(), option, self.times().start + second)
        };
        let first = |lesson: usize| work(lesson, self.is_right[lesson], lesson as u64);
        let hand_ins = match self.hand_ins {
            HandIns::Once(lesson) => vec![vec![first(lesson)]],
            HandIns::Continued => vec![vec![first(0)], vec![first(0), first(1)]],
            HandIns::Retried => vec![vec![first(0)], vec![work(0, true, 5), first(1)]],
        };
        hand_ins.into_iter().map(|lessons| homework_link(self.name, lessons)).collect()
    }

    /// Returns the numbers of right first answers, and of questions.
    fn earned(&self) -> (usize, usize) {
        match self.hand_ins {
            HandIns::Once(lesson) => (usize::from(self.is_right[lesson]), 1),
            _ => (self.is_right.iter().filter(|is_right| **is_right).count(), 2),
        }
    }

    fn has_answers_in(&self, row: &Row) -> bool {
        let mut answers = row.lessons().iter().flat_map(|lesson| lesson.answers.iter().flatten());
        answers.any(|answer| self.times().contains(&answer.unix_seconds))
    }

    /// Returns the name as Canvas writes it.
    fn surname_first(&self) -> String {
        self.name.to_lowercase().rsplit(' ').collect()
    }
}

fn class() -> impl Strategy<Value = Vec<Student>> {
    let hand_ins = [HandIns::Once(0), HandIns::Once(1), HandIns::Continued, HandIns::Retried];
    let student = (
        select(&NAMES[..]),
        any::<[bool; 2]>(),
        select(hand_ins.to_vec()),
        prop::option::weighted(0.15, any::<Index>()),
        select(&FILES[..]),
    );
    prop::collection::vec(student, 3..8).prop_map(|drawn| {
        let numbered = (1001..).zip(&drawn);
        let students = numbered.map(|(number, &(name, is_right, hand_ins, _, file))| Student {
            number,
            name,
            is_right,
            hand_ins,
            forwards: None,
            file,
        });
        let mut class: Vec<Student> = students.collect();
        for (own, (.., forwards, _)) in drawn.into_iter().enumerate() {
            let other =
                forwards.map(|other| other.index(class.len())).filter(|other| *other != own);
            class[own].forwards = other.and_then(|other| class[other].links().pop());
        }
        class
    })
}

/// Returns what each student sends, through `wrap`, which gets a number for each link too.
fn sent<T>(class: &[Student], wrap: impl Fn(&Student, usize, &str) -> T) -> Vec<T> {
    let links = class.iter().flat_map(|student| {
        let links = student.links().into_iter().chain(student.forwards.clone());
        links.map(move |link| (student, link))
    });
    (10..).zip(links).map(|(count, (student, link))| wrap(student, count, &link)).collect()
}

fn one_text(
    class: &[Student],
    header: &str,
    line: impl Fn(&Student, usize, &str) -> String,
) -> Files {
    vec![("class.txt".to_owned(), header.to_owned() + &sent(class, line).concat())]
}

fn files(class: &[Student], path: impl Fn(&Student, usize) -> String) -> Files {
    sent(class, |student, count, link| (path(student, count), link.to_owned()))
}

fn graded_files(files: &Files) -> Class {
    let entries = Vec::from_iter(files.iter().map(|(path, text)| (&**path, text.as_bytes())));
    graded_file(&zipped(&entries))
}

/// Grades the files, and compares each row with the work of the student whose answers it has.
#[track_caller]
fn check(class: &[Student], (evidence, files): (Evidence, Files)) {
    let graded = graded_files(&files);
    let (rows, csv) = (graded.rows(), graded.csv());

    // The rows that count together have the answers of one student.
    let merged = graded.merged();
    for together in merge::grouped(&merged, 0..merged.len(), |author| author.student) {
        let is_in =
            |student: &&Student| together.iter().any(|row| student.has_answers_in(&rows[*row]));
        assert_eq!(class.iter().filter(is_in).count(), 1, "rows {together:?}: {csv}");
    }

    let is_forwarding = class.iter().any(|student| student.forwards.is_some());
    for student in class {
        let own = Vec::from_iter(rows.iter().filter(|row| student.has_answers_in(row)));
        let number = student.number.to_string();
        let mut marks = BTreeSet::new();
        for row in &own {
            assert_eq!(row.name, student.name, "{csv}");
            let Totals { right, questions, .. } = row.together.unwrap_or(Totals::of(row.lessons()));
            assert!(questions <= student.earned().1, "{number} got a classmate's work: {csv}");
            marks.insert((right, questions));
            if let Some(account) = &row.account {
                assert!(account.ends_with(&number) && evidence != Evidence::Name, "{csv}");
                assert!(
                    evidence != Evidence::Account || (right, questions) == student.earned(),
                    "{csv}"
                );
            }
        }

        // A student who answered twice has a row for each answer, unless both links are certain.
        let is_certain = matches!(evidence, Evidence::Sender | Evidence::Account) && !is_forwarding;
        if student.hand_ins == HandIns::Retried && !is_certain {
            let is_apart = own.len() > 1 && own.iter().all(|row| !row.notes.is_empty());
            assert!(is_apart || marks.contains(&student.earned()), "{number}: {csv}");
        } else {
            assert!(marks.contains(&student.earned()), "{number} lacks their marks: {csv}");
        }
        if evidence == Evidence::Account && !is_forwarding {
            assert_matches!(own[..], [row] if row.account.is_some(), "{number}: {csv}");
        }
    }
}

/// Returns the class's work as mail, and as the exports of forms.
fn mails_and_forms(class: &[Student]) -> Vec<(Evidence, Files)> {
    let time = |count| format!("2027-01-03 10:{count}");
    let letters = |student: &Student| char::from(b'a' + (student.number % 26) as u8);
    let with_sender = [
        one_text(class, "", |student, _, link| {
            let sender = format!("{} <{}@example.org>", student.name, letters(student));
            format!("From: {sender}\nTo: Teacher\n\n{link}\n\n")
        }),
        one_text(class, "时间,邮箱,感想,链接\n", |student, count, link| {
            let comment = ["Fine", "Hard"][count % 2];
            format!("１０：{count},{}@example.org,{comment},{link}\n", letters(student))
        }),
        one_text(class, "Zeit;Matrikel;Kurs;Link\n", |student, count, link| {
            format!("{};s{};CS 2400;{link}\n", time(count), student.number)
        }),
        one_text(class, "ID,Vollständiger Name,Onlinetext\n", |student, _, link| {
            format!("Teilnehmer/in{},{},{link}\n", student.number, student.name)
        }),
    ];
    let with_label = [
        one_text(class, "User,Link\n", |student, _, link| {
            format!("user{},{link}\n", letters(student))
        }),
        one_text(class, "Opiskelijanumero,Linkki\n", |student, _, link| {
            format!("{},{link}\n", student.number)
        }),
    ];
    let with_sender = with_sender.map(|files| (Evidence::Sender, files));
    with_sender.into_iter().chain(with_label.map(|files| (Evidence::Label, files))).collect()
}

/// Returns the class's work in a folder or an account for each student.
fn folders_and_downloads(class: &[Student]) -> Vec<(Evidence, Files)> {
    let with_account = [
        files(class, |Student { name, number, file, .. }, count| {
            format!("{name}_{number}_assignsubmission_file/{count}_{file}")
        }),
        files(class, |student @ Student { number, file, .. }, count| {
            format!("{}_{number}_50{count}_{file}", student.surname_first())
        }),
        files(class, |student @ Student { number, file, .. }, count| {
            format!("{}{number}_question_77_50{count}_{file}", student.surname_first())
        }),
        one_text(class, "Identifier,Full name,Online text\n", |student, _, link| {
            format!("Participant {},{},{link}\n", student.number, student.name)
        }),
    ];
    let with_label = [
        files(class, |student, count| format!("{}/{count}.txt", student.number)),
        files(class, |student, count| format!("{}_{count}.txt", student.number)),
        files(class, |student, count| format!("submission_9{}/{count}", student.number)),
        files(class, |student, count| format!("anon_k{}_50{count}_a.txt", student.number)),
        files(class, |student, count| {
            format!("Deelnemer_{}_assignsubmission_file/{count}", student.number)
        }),
        files(class, |Student { number, file, .. }, count| {
            format!("Homework 1_{}_{number}_attempt_2027-01-03-12-{count}-00_{file}", number % 2)
        }),
    ];
    let with_account = with_account.map(|files| (Evidence::Account, files));
    with_account.into_iter().chain(with_label.map(|files| (Evidence::Label, files))).collect()
}

/// Returns the class's work in forms in which namesakes may differ only in their answers.
fn lists_and_groups(class: &[Student]) -> Vec<(Evidence, Files)> {
    let group = |student: &Student| (student.number - class[0].number) / 2;
    let members = |student: &Student| {
        let members = class.iter().filter(|other| group(other) == group(student));
        let names = raftbank_text::list(members.map(|member| member.name));
        format!("{names} ({})", group(student))
    };
    let deliveries = [
        one_text(class, "", |_, _, link| format!("{link}\n")),
        one_text(class, "", |_, _, link| format!("The next one is {link}\n")),
        one_text(class, "", |student, _, link| {
            format!("From: Tutor <t{}@example.org>\nTo: Teacher\n\n{link}\n\n", group(student))
        }),
        one_text(class, "Section,Link\n", |student, _, link| {
            format!("240{},{link}\n", group(student))
        }),
        files(class, |student, count| format!("{}/{count}", student.name)),
        files(class, |student, count| format!("202{}/{count}", group(student))),
        files(class, |student, count| format!("Team {}/{count}", group(student))),
        files(class, |student, count| {
            format!("{}_{}_assignsubmission_file/{count}", members(student), group(student))
        }),
        files(class, |student, count| format!("team_{0}_10{0}_50{count}_a.txt", group(student))),
    ];
    deliveries.map(|files| (Evidence::Name, files)).into()
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(effort(16, 300)))]

    #[test]
    fn mails_and_forms_give_each_student_their_marks(class in class()) {
        mails_and_forms(&class).into_iter().for_each(|delivery| check(&class, delivery));
    }

    #[test]
    fn folders_and_downloads_give_each_student_their_marks(class in class()) {
        folders_and_downloads(&class).into_iter().for_each(|delivery| check(&class, delivery));
    }

    #[test]
    fn lists_and_groups_give_each_student_their_marks(class in class()) {
        lists_and_groups(&class).into_iter().for_each(|delivery| check(&class, delivery));
    }

    #[test]
    fn namesakes_with_no_question_in_common_keep_their_own_marks(mut class in class()) {
        for lesson in [0, 1] {
            let hand_ins = HandIns::Once(lesson);
            class[lesson] = Student { name: NAMES[0], hand_ins, ..class[lesson].clone() };
        }
        // These two have changed, and so have the links that others could forward.
        class.iter_mut().for_each(|student| student.forwards = None);
        lists_and_groups(&class).into_iter().for_each(|delivery| check(&class, delivery));
    }

    #[test]
    fn an_unrelated_student_changes_no_other_marks(class in class()) {
        let unrelated = Student { number: 1020, name: "Cy Fox", forwards: None, ..class[0].clone() };
        let larger = [&class[..], std::slice::from_ref(&unrelated)].concat();
        let marks = |files: &Files| {
            let rows = graded_files(files).rows().into_iter();
            let others = rows.filter(|row| row.name != unrelated.name);
            Vec::from_iter(others.map(|row| (row.source, row.state, row.together)))
        };
        for deliveries in [mails_and_forms, folders_and_downloads, lists_and_groups] {
            for ((_, before), (_, after)) in deliveries(&class).iter().zip(&deliveries(&larger)) {
                prop_assert!(marks(before) == marks(after), "{}", graded_files(after).csv());
            }
        }
    }
}
