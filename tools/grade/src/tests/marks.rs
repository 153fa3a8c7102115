//! Tests on generated classes that each student gets the marks that they earned, and no account but
//! their own, however the work is delivered.

use super::archives::zipped;
use super::*;
use crate::row::Totals;
use proptest::prelude::*;
use proptest::sample::{Index, select};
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
    /// The classmate whose link this student sends too.
    forwards: Option<Index>,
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
    /// The name in the link, and at most the group.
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

    /// Returns the classmate's link that the student sends.
    fn forwarded(&self, class: &[Self]) -> Option<String> {
        let other = self.forwards?.get(class);
        other.links().pop().filter(|_| other.number != self.number)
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
    prop::collection::vec(student, 2..8).prop_map(|students| {
        let numbered = (1001..).zip(students);
        let students = numbered.map(|(number, (name, is_right, hand_ins, forwards, file))| {
            Student { number, name, is_right, hand_ins, forwards, file }
        });
        students.collect()
    })
}

/// Returns what each student sends, through `wrap`, which gets a number for each link too.
fn sent<T>(class: &[Student], wrap: impl Fn(&Student, usize, &str) -> T) -> Vec<T> {
    let links = class.iter().flat_map(|student| {
        let links = student.links().into_iter().chain(student.forwarded(class));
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

/// Grades the files, and compares each row with the work of the student whose answers it has.
#[track_caller]
fn check(class: &[Student], evidence: Evidence, files: &Files) {
    let entries = Vec::from_iter(files.iter().map(|(path, text)| (&**path, text.as_bytes())));
    let graded = graded_file(&zipped(&entries));
    let (rows, csv) = (graded.rows(), graded.csv());
    let is_forwarding = class.iter().any(|student| student.forwarded(class).is_some());
    for student in class {
        let own = Vec::from_iter(rows.iter().filter(|row| student.has_answers_in(row)));
        let number = student.number.to_string();
        let mut marks = BTreeSet::new();
        for row in &own {
            let authors = class.iter().filter(|author| author.has_answers_in(row));
            assert_eq!((authors.count(), &*row.name), (1, student.name), "{csv}");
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
            assert!(matches!(own[..], [row] if row.account.is_some()), "{number}: {csv}");
        }
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(effort(16, 300)))]

    #[test]
    fn mails_and_forms_give_each_student_their_marks(class in class()) {
        let time = |count| format!("2027-01-03 10:{count}");
        let letters = |student: &Student| char::from(b'a' + (student.number % 26) as u8);
        for files in [
            one_text(&class, "", |student, _, link| {
                format!("From: {} <{}@example.org>\nTo: Teacher\n\n{link}\n\n", student.name, letters(student))
            }),
            one_text(&class, "时间,邮箱,感想,链接\n", |student, count, link| {
                format!("１０：{count},{}@example.org,{},{link}\n", letters(student), ["Fine", "Hard"][count % 2])
            }),
            one_text(&class, "Zeit;Matrikel;Kurs;Link\n", |student, count, link| {
                format!("{};s{};CS 2400;{link}\n", time(count), student.number)
            }),
            one_text(&class, "ID,Vollständiger Name,Onlinetext\n", |student, _, link| {
                format!("Teilnehmer/in{},{},{link}\n", student.number, student.name)
            }),
        ] {
            check(&class, Evidence::Sender, &files);
        }
        check(&class, Evidence::Label, &one_text(&class, "User,Link\n", |student, _, link| {
            format!("user{},{link}\n", letters(student))
        }));
    }

    #[test]
    fn folders_and_downloads_give_each_student_their_marks(class in class()) {
        for files in [
            files(&class, |Student { name, number, file, .. }, count| {
                format!("{name}_{number}_assignsubmission_file/{count}_{file}")
            }),
            files(&class, |student @ Student { number, file, .. }, count| {
                format!("{}_{number}_50{count}_{file}", student.surname_first())
            }),
            files(&class, |student @ Student { number, file, .. }, count| {
                format!("{}{number}_question_77_50{count}_{file}", student.surname_first())
            }),
            one_text(&class, "Identifier,Full name,Online text\n", |student, _, link| {
                format!("Participant {},{},{link}\n", student.number, student.name)
            }),
        ] {
            check(&class, Evidence::Account, &files);
        }
        for files in [
            files(&class, |student, count| format!("{}/{count}.txt", student.number)),
            files(&class, |student, count| format!("{}_{count}.txt", student.number)),
            files(&class, |student, count| format!("submission_9{}/{count}", student.number)),
            files(&class, |student, count| format!("anon_k{}_50{count}_a.txt", student.number)),
            files(&class, |student, count| format!("Deelnemer_{}_assignsubmission_file/{count}", student.number)),
            files(&class, |Student { number, file, .. }, count| {
                format!("Homework 1_{}_{number}_attempt_2027-01-03-12-{count}-00_{file}", number % 2)
            }),
        ] {
            check(&class, Evidence::Label, &files);
        }
    }

    #[test]
    fn lists_and_groups_give_each_student_their_marks(mut class in class()) {
        // With nothing but a name, only an answer to the same question tells namesakes apart.
        for student in class.iter_mut().filter(|student| student.hand_ins == HandIns::Once(1)) {
            student.hand_ins = HandIns::Once(0);
        }
        // A tutor's address is known by the several names that come from it, so Cy is always there.
        let by_tutor = |link: &str| format!("From: Tutor <t@example.org>\nTo: Teacher\n\n{link}\n\n");
        let group = |student: &Student| (student.number - class[0].number) / 2;
        let members = |student: &Student| {
            let members = class.iter().filter(|other| group(other) == group(student));
            let names = raftbank_text::list(members.map(|member| member.name));
            format!("{names} ({})", group(student))
        };
        for files in [
            one_text(&class, "", |_, _, link| format!("{link}\n")),
            one_text(&class, "", |_, _, link| format!("The next one is {link}\n")),
            one_text(&class, &by_tutor(&homework_link("Cy", LESSONS.to_vec())), |_, _, link| by_tutor(link)),
            files(&class, |student, count| format!("Team {}/{count}", group(student))),
            files(&class, |student, count| format!("{}_{}_assignsubmission_file/{count}", members(student), group(student))),
            files(&class, |student, count| format!("team_{0}_10{0}_50{count}_a.txt", group(student))),
        ] {
            check(&class, Evidence::Name, &files);
        }
    }
}
