//! Measures grading a class, and fails if it takes longer than its limit.
//!
//! `cargo bench --bench grade` grades 300 homework links. Each has the core path and five
//! challenges, and no two solutions are equal. It then grades them again behind one costly link.
//! With `-- --links`, it prints the links instead, to be pasted into the page.

#[cfg(not(target_arch = "wasm32"))]
#[allow(clippy::disallowed_types, reason = "it measures real time")]
mod native {
    use raftbank::base::Span;
    use raftbank::scenario::{
        Homework, LessonSource, LessonWork, PreparedLesson, Scenario, Submission, library,
        prepare_lesson_exactly,
    };
    use raftbank::sim::run::link;
    use raftbank_grade::Class;
    use std::time::{Duration, Instant};

    const STUDENTS: usize = 300;
    const LIMIT: Duration = Duration::from_secs(10);

    const CHALLENGES: [&str; 5] =
        ["unseat_the_leader", "wake_the_bank", "two_leaders", "two_cables", "stop_the_bank"];

    /// Each student waits this much longer than the one before, and then acts: up to three seconds
    /// of the bank's time.
    const DELAY: Span = Span::ms(10);

    /// A lesson that would mine for hours.
    const COSTLY: &str = "# Costly.\ncluster difficulty=24 attempts=10000000 election=100s-200s\n\
                          nudge S1\nrun 1s\nload 50/s\nrun 600s\n";

    /// Repeats a challenge's own solution after a delay.
    fn solution(lesson: &PreparedLesson, delay: Span) -> Option<Submission> {
        let from = lesson.challenge()?.from;
        let run = &lesson.last_run().run;
        let mut replay = from.part_of(run).replay().expect("the set-up is valid");
        while !replay.advance(u64::MAX).expect("the set-up replays") {}
        let mut simulation = replay.into_simulation();
        for stamped in &run.actions[from.actions..] {
            simulation.run_until(stamped.at + delay);
            simulation.act(stamped.action.clone()).expect("the action is possible");
        }
        Some(Submission::new(simulation.world().actions()[from.actions..].to_vec()))
    }

    fn address(name: &str, lessons: Vec<LessonWork>) -> String {
        let code = link::write_text(&Homework::new(name, lessons).to_json());
        format!("https://example.org/raftbank/#homework={code}\n")
    }

    fn links(students: usize) -> String {
        let challenges = CHALLENGES.map(|name| library::find(name).expect("a challenge"));
        let play = |text| {
            prepare_lesson_exactly(&Scenario::parse(text).expect("valid")).expect("it plays")
        };
        let entries = library::core_path().chain(challenges);
        let lessons: Vec<_> = entries.map(|entry| (entry.name, play(entry.text()))).collect();
        let links = (1..=students).map(|student| {
            let works = lessons.iter().enumerate().map(|(position, (name, lesson))| {
                let answers = lesson.questions().map(|question| {
                    Some(if student >> (position % 8) & 1 == 0 { question.right } else { 0 })
                });
                let solution = solution(lesson, DELAY.times(student as u64));
                let source = LessonSource::Course((*name).to_owned());
                LessonWork::new(source, lesson, answers.collect(), solution)
            });
            address(&format!("Student {student}"), works.collect())
        });
        links.collect()
    }

    /// Grades the links. Returns the times until `rows` of them are done, and until all are.
    fn grade(links: &str, rows: usize) -> (Duration, Duration) {
        let start = Instant::now();
        let mut class = Class::default();
        let mut until_rows = None;
        class.add("links", links);
        while !class.advance(1_000) {
            class.supply_built_in();
            if class.progress().0 >= rows {
                until_rows.get_or_insert_with(|| start.elapsed());
            }
        }
        assert_eq!(class.csv().matches("\"graded\"").count(), rows);
        assert!(class.questions().iter().all(|question| question.students() == rows));
        let all = start.elapsed();
        (until_rows.unwrap_or(all), all)
    }

    pub(crate) fn main() {
        let has_flag = |flag| std::env::args().any(|argument| argument == flag);
        if has_flag("--links") {
            return print!("{}", links(STUDENTS));
        }
        // `cargo test` runs benches too, to see that they work.
        if !has_flag("--bench") {
            grade(&links(2), 2);
            return;
        }
        let links = links(STUDENTS);
        let (alone, _) = grade(&links, STUDENTS);
        println!("{STUDENTS} students: {alone:.2?}; the limit is {LIMIT:?}");

        let source = LessonSource::Text(COSTLY.to_owned());
        let costly = LessonWork::from_parts(source, String::new(), Vec::new(), None);
        let (behind, all) = grade(&(address("Eve", vec![costly]) + &links), STUDENTS);
        println!("behind a costly link: {behind:.2?}; that link is given up after {all:.2?}");
        assert!(alone.max(behind) <= LIMIT, "grading takes longer than {LIMIT:?}");
    }
}

fn main() {
    #[cfg(not(target_arch = "wasm32"))]
    native::main();
}
