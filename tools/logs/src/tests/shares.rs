//! Tests that files above the size limit together each get a share of it, and keep their ends.

use crate::read::Size;
use crate::{Analysis, Examination, FileSet, Outcome};

const ROOM: Size = Size { bytes: 400_000, lines: 100_000 };

/// Returns lines without events, each of 50 bytes, which say their own numbers.
fn filler(lines: usize) -> String {
    (1..=lines).map(|number| format!("{:<49}\n", format!("filler {number}"))).collect()
}

fn analyze(room: Size, files: &[(&str, &[u8])]) -> Analysis {
    let mut set = FileSet::with_room(room);
    for (name, bytes) in files {
        set.begin_file(name);
        assert!(bytes.chunks(7_001).all(|piece| set.push(piece)));
    }
    Examination::new(set.finish().unwrap()).analyze()
}

#[test]
fn small_files_stay_whole_and_large_ones_share_the_rest_in_any_order() {
    let (small, large, huge) = (filler(1_000), filler(9_000), filler(50_000));
    let mut files = [("small", &small), ("large", &large), ("huge", &huge)]
        .map(|(name, text)| (name, text.as_bytes()));
    for _ in 0..files.len() {
        files.rotate_left(1);
        for room in [ROOM, Size { bytes: usize::MAX, lines: 8_000 }] {
            let log = analyze(room, &files).report.log;
            for (file, (_, text)) in log.files().iter().zip(files) {
                let kept = file.lines.len();
                let share = if file.name == "small" { 1_000..=1_000 } else { 3_100..=3_700 };
                assert!(share.contains(&kept), "{}: {kept}", file.name);
                assert_eq!(file.lines_left_out as usize + kept, text.len() / 50);
            }
            // Every line is whole, and has the number that it had in its file.
            for line in 1..=log.line_count() as u32 {
                let (_, number) = log.locate(line).unwrap();
                assert_eq!(log.line(line).unwrap(), format!("filler {number}"));
            }
        }
    }
}

#[test]
fn files_that_just_fit_are_whole() {
    let election = format!("{:<49}\n{:<49}\n", "1 TIMEOUT S1 term=2", "2 LEAD S1 term=2");
    let text = filler(7_998) + &election;
    assert_eq!(text.len(), ROOM.bytes);
    assert_eq!(analyze(ROOM, &[("a", text.as_bytes())]).outcome, Outcome::Holds);
    let analysis = analyze(ROOM, &[("a", text.as_bytes()), ("b", b"\n")]);
    assert_eq!(analysis.outcome, Outcome::CannotTell);
}

#[test]
fn the_headline_names_the_limit_with_or_without_events() {
    let limit = "The log is above the limit of 256 MB, so a part of it was not read.";
    let large = filler(9_000);
    let analysis = analyze(ROOM, &[("a", large.as_bytes()), ("b", b"1 LEAD S1 term=2\n")]);
    assert_eq!(analysis.diagnoses[0].headline, format!("{limit} S1 leads term 2."));

    let log = analyze(ROOM, &[("a", large.as_bytes())]).report.log;
    let why = log.unusable().unwrap().to_string();
    assert_eq!(why, format!("{limit} No line of the rest was recognised as a Raft event."));
}

#[test]
fn the_end_of_a_utf_16_file_is_decoded() {
    let text = format!("\u{feff}{}1 LEAD S1 term=2\n2 LEAD S2 term=2", filler(9_000));
    let bytes: Vec<u8> = text.encode_utf16().flat_map(u16::to_le_bytes).collect();
    let analysis = analyze(ROOM, &[("a", &bytes)]);
    assert_eq!(analysis.report.log.place(analysis.report.findings[0].line), "line 9002");
}

#[test]
fn a_rotated_log_gets_no_gap() {
    let line = |hour, text| format!("2024-01-01 {hour}:00:00.000000 I | raft: a11ce001 {text}\n");
    let older = line(10, "became candidate at term 3");
    let newer = filler(9_000) + &line(12, "became leader at term 9");
    let files = [("etcd.log", newer.as_bytes()), ("etcd.log.1", older.as_bytes())];
    let analysis = analyze(ROOM, &files);
    assert_eq!(analysis.report.log.events.len(), 1);
    assert!(analysis.report.log.notices()[0].contains("etcd.log.1 was left out"));
}
