//! Tests the crate's invariant on generated classes: each whole link in the input is in some row,
//! and each file or mail is in a row or a remark.

use super::archives::zipped;
use super::mail::base64;
use super::submissions::{attachment, multipart, saved};
use super::*;
use proptest::prelude::*;
use proptest::sample::{Index, select};
use proptest::test_runner::RngSeed;
use std::sync::LazyLock;
use test_effort::effort;

static WORK: LazyLock<LessonWork> = LazyLock::new(|| of_course("terms"));

#[derive(Clone, Debug)]
struct Student {
    name: String,
    has_link: bool,
    /// Selects the form of the student's mail or file.
    form: Index,
    ending: &'static str,
}

impl Student {
    fn text(&self) -> String {
        if self.has_link {
            homework_link(&self.name, vec![WORK.clone()])
        } else {
            "I forgot.".to_owned()
        }
    }

    fn mail(&self) -> String {
        let text = self.text();
        let encoded = format!("Content-Transfer-Encoding: base64\n\n{}", base64(text.as_bytes()));
        let assignment = saved("Teacher", &format!("\nDo {BASE}#lesson=terms"));
        let parts = multipart(&[format!("\n{text}"), attachment("a.png", PICTURE)]);
        let bodies = [
            format!("\n{text}"),
            format!("\nLink: {text}"),
            format!(
                "Content-Transfer-Encoding: quoted-printable\n\n{}",
                text.replace('=', "=\n=3D")
            ),
            format!("{encoded}\n\n_____\nClass mailing list"),
            multipart(&[attachment("a.zip", &zipped(&[("a.txt", text.as_bytes())]))]),
            multipart(&[encoded.clone(), format!("Content-Type: message/rfc822\n\n{assignment}")]),
            multipart(&[format!("\n{text}"), "Content-Type: image/png\n\n\0\0x".to_owned()]),
            parts.rsplit_once('\n').unwrap().0.to_owned(),
            parts,
            encoded,
        ];
        let mail = saved(&self.name, self.form.get(&bodies).as_str());
        let own_boundaries = mail.replace("Zq8RtW2x", self.name.rsplit(' ').next().unwrap());
        own_boundaries.trim_end().to_owned() + self.ending
    }

    fn file(&self) -> Vec<u8> {
        let text = self.text();
        let forms = [
            format!("<p><a href=\"{text}\">my work</a></p>").into_bytes(),
            format!("\u{feff}{text}").encode_utf16().flat_map(u16::to_le_bytes).collect(),
            [b"%PDF\xe2\0 /URI (", text.as_bytes(), b")\xff"].concat(),
            zipped(&[("own.txt", text.as_bytes())]),
            self.mail().into_bytes(),
            text.into_bytes(),
        ];
        self.form.get(&forms).clone()
    }
}

fn students() -> impl Strategy<Value = Vec<Student>> {
    let first_name = select(&["Ada", ".", "Zoë", "表", "._"][..]);
    let student = (
        first_name,
        prop::bool::weighted(0.75),
        any::<Index>(),
        select(&["", "\n", "\r\n\r\n"][..]),
    );
    prop::collection::vec(student, 2..7).prop_map(|students| {
        let students = students.into_iter().enumerate().map(
            |(number, (first_name, has_link, form, ending))| Student {
                name: format!("{first_name} No{number}"),
                has_link: has_link || number == 0,
                form,
                ending,
            },
        );
        students.collect()
    })
}

fn joined(students: &[Student], text: impl Fn(&Student) -> String) -> String {
    students.iter().map(text).collect()
}

/// Checks that the rows are the students, and that those who sent a link have their mark.
#[track_caller]
fn assert_one_row_each(class: &Class, students: &[Student]) {
    let rows = class.rows();
    let csv = class.csv();
    assert_eq!(rows.len(), students.len(), "{csv}");
    for student in students {
        let is_own = |row: &&Row| {
            row.source.contains(&student.name)
                || row.cells.iter().any(|(_, cell)| *cell == student.name)
        };
        let row = rows.iter().find(is_own).expect(&csv);
        assert_eq!(
            row.name == student.name && row.summary() == "1 of 1 right",
            student.has_link,
            "{csv}"
        );
    }
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), cases: effort(12, 100), ..Default::default() })]

    #[test]
    fn each_mail_and_each_row_of_a_form_has_its_row(students in students()) {
        let attached = Vec::from_iter(students.iter().map(|student| attachment("a.eml", &student.mail())));
        for text in [
            joined(&students, Student::mail),
            joined(&students, |student| format!("From - Mon Oct 5\n{}\n\n", student.mail())),
            saved("Tutor", &multipart(&attached)),
            joined(&students, |student| format!("Von:\t{}\nAn:\tProf\n\n{}\n\n", student.name, student.text())),
            joined(&students, |student| format!("De\u{a0}: {}\nEnvoyé\u{a0}: lundi\n\n{}\n", student.name, student.text())),
            joined(&students, |student| format!("{};{}\n", student.name, student.text())),
        ] {
            assert_one_row_each(&graded_file(text.as_bytes()), &students);
        }
    }

    #[test]
    fn each_folder_has_its_row_and_each_file_is_named(students in students()) {
        for layout in [
            ["NAME_7_assignsubmission_onlinetext_/text", "NAME_7_assignsubmission_file_/a.png"],
            ["week/NAME/work/.text", "week/NAME/a.png"],
            ["NAME\\text", "NAME\\a.png"],
        ] {
            let files = Vec::from_iter(students.iter().flat_map(|student| {
                let paths = layout.map(|path| path.replace("NAME", &student.name));
                paths.into_iter().zip([student.file(), PICTURE.to_vec()])
            }));
            let entries = Vec::from_iter(files.iter().map(|(path, bytes)| (&**path, &**bytes)));
            let class = graded_file(&zipped(&entries));
            assert_one_row_each(&class, &students);
            let report = class.csv() + &class.remarks().concat();
            prop_assert!(files.iter().all(|(path, _)| report.contains(path)), "{}", report);
        }
    }

    #[test]
    fn each_link_has_a_row_however_the_mail_around_it_is_damaged(
        students in students(),
        lost_lines in prop::collection::vec(any::<Index>(), 0..20),
        preface in select(&["", "<html><br>\n", "sep=,\n", "Content-Type: multipart/mixed; boundary=x\n\n--x--\n"][..]),
    ) {
        let text = joined(&students, Student::mail);
        let mut lines: Vec<&str> = text.lines().collect();
        for lost in lost_lines {
            let position = lost.index(lines.len());
            if ["From", "MIME", "Content-", "-----", " boundary"].iter().any(|start| lines[position].starts_with(start)) {
                lines.remove(position);
            }
        }
        let damaged = preface.to_owned() + &lines.join("\n");
        let rows = graded_file(damaged.as_bytes()).rows();
        for student in students.iter().filter(|student| student.has_link) {
            prop_assert!(rows.iter().any(|row| row.name == student.name), "{}", damaged);
        }
    }
}
