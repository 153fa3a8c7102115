//! Tests that a student's marks are their first answers, whatever happens on the way to the teacher.

use super::homework::{PASTE, RIGHT, WRONG, answer_terms, hand_in};
use super::hosting::copy_built_page;
use e2e::{Page, serve};
use raftbank_host::Server;
use std::io::{Cursor, Write};
use zip::ZipWriter;
use zip::write::SimpleFileOptions;

/// The right answer to the first of two questions in *Who may lead*.
const IS_BEHIND: &str = "No, S3 is behind";

/// Nobody presses *Delete*. Ben opens a link in Ada's tab, and Cleo finds Ben's tab as he left it.
pub(crate) async fn three_students_take_turns_in_one_browser(page: &Page) {
    let (sidebar, address) = (page.sidebar(), page.address());
    let begin_as = async |name: &str| {
        sidebar.shows("This browser has earlier work").await;
        sidebar.text_field("Your name").fill(name).await;
        sidebar.button("Begin my own").click().await;
    };
    answer_terms(page, address, WRONG).await;
    let ada = hand_in_from_learn(page, "Ada").await;

    page.go_afresh(&format!("{address}#lesson=terms&step=3")).await;
    sidebar.named("Continue as Ada").appears().await;
    page.assert_accessible("html", "the page asks whose work it is").await;
    begin_as("Ben").await;
    sidebar.button(RIGHT).click().await;
    sidebar.shows("Right.").await;
    page.reload().await;
    sidebar.button("Not Ben?").appears().await;
    let ben = hand_in_from_learn(page, "").await;
    sidebar.button("Copy").click().await;

    // Her name changes nothing in his workbook.
    sidebar.text_field("Your name").fill("Cleo").await;
    sidebar.shows("These are the answers of “Ben”.").await;
    assert_eq!(page.text_field("Link").value().await, "");
    page.go(&format!("{address}#lesson=who_may_lead")).await;
    begin_as("Cleo").await;
    sidebar.button(IS_BEHIND).click().await;
    let cleo = hand_in_from_learn(page, "").await;

    page.go_afresh(address).await;
    page.open_from_learn("Hand in your answers").await;
    sidebar.named("Continue as Ada").click().await;
    let link = page.text_field("Link");
    page.wait_until("Ada's link is as it was", async || link.value().await == ada).await;

    page.go(&format!("{address}#grade")).await;
    page.text_field("Links to grade").click().await;
    page.run(PASTE, vec![[ada, ben, cleo].join("\n").into(), "".into()]).await;
    sidebar.shows("3 submissions are graded.").await;
    let expected = [
        r#""Ada","terms","answered",0,1,"wrong""#,
        r#""Ben","terms","answered",1,1,"right""#,
        r#""Cleo","who_may_lead","answered",1,2,"right unanswered""#,
    ];
    expect_rows(page, &expected).await;
}

/// Marks stay right all the way from presses on four devices to the teacher's table.
pub(crate) async fn a_class_gets_the_marks_that_it_earned(page: &Page) {
    // Each device has a server, and so a storage of its own.
    let site = copy_built_page();
    let servers = [(); 4].map(|()| serve(site.path()));
    let [ada, bobs_phone, bobs_laptop, carol] = servers.each_ref().map(Server::address);
    let sidebar = page.sidebar();

    // Ada's second click on Next arrives when the question is shown.
    page.go(&format!("{ada}#lesson=terms&step=2")).await;
    sidebar.button("Next").click().await;
    sidebar.button(RIGHT).appears().await;
    sidebar.button("Next").click().await;
    sidebar.button(RIGHT).click().await;
    sidebar.shows("Right.").await;
    let ada = hand_in_from_learn(page, "Ada").await;

    // Bob is wrong on his phone. On his laptop he knows better, and begins another lesson.
    answer_terms(page, bobs_phone, WRONG).await;
    let from_phone = hand_in_from_learn(page, "Bob").await;
    begin_who_may_lead(page, bobs_laptop).await;
    answer_terms(page, bobs_laptop, RIGHT).await;
    page.go(&from_phone.replace(bobs_phone, bobs_laptop)).await;
    sidebar.button("Restore my work").click().await;
    sidebar.named("Merge with the unnamed work").click().await;
    sidebar.shows("Your link is merged").await;
    let bob = hand_in_from_learn(page, "").await;

    begin_who_may_lead(page, carol).await;
    let carol = hand_in_from_learn(page, "Carol").await;

    // Ada replies to the assignment, and the others use Moodle. Dan forgets his link.
    page.go(&format!("{}#grade", page.address())).await;
    page.text_field("Links to grade").click().await;
    let reply = format!(
        "From: ada@example.org\nSubject: Re: Raft\n\n{ada}\n\n> Do {}#lesson=terms\n",
        page.address()
    );
    page.run(PASTE, vec![reply.into(), "".into()]).await;
    page.drop_file(moodle_zip(&[("Bob", &bob), ("Carol", &carol), ("Dan", "I did it all.")])).await;
    let questions = page.region("Questions, most often missed first");
    questions.shows("Missed by 1 of 2: Terms, step 3").await;
    questions.shows("Missed by 0 of 2: Who may lead, step 1").await;

    let expected = [
        r#""Ada","terms","answered",1,1,"right""#,
        r#""Bob","2 lessons","graded",1,3,"wrong right unanswered""#,
        r#""Carol","who_may_lead","answered",1,2,"right unanswered""#,
        "Dan_1_assignsubmission_onlinetext",
    ];
    expect_rows(page, &expected).await;
}

/// Downloads the grades, and checks that each row has its expected part.
async fn expect_rows(page: &Page, expected: &[&str]) {
    let csv = page.download(&page.sidebar().button("Download CSV")).await.text;
    assert_eq!(csv.lines().skip(1).count(), expected.len(), "{csv}");
    assert!(csv.lines().skip(1).zip(expected).all(|(row, part)| row.contains(part)), "{csv}");
}

pub(crate) async fn a_question_and_its_explanation_are_in_view(page: &Page) {
    const IS_IN_VIEW: &str = "
        const text = document.querySelector(arguments[0]);
        if (!text) return false;
        const { left, bottom } = text.getBoundingClientRect();
        return text.contains(document.elementFromPoint(left + 20, bottom - 4));";
    let is_in_view =
        async |selector: &str| page.run(IS_IN_VIEW, vec![selector.into()]).await == true;

    page.set_viewport(1366, 650).await;
    page.go(&format!("{}#lesson=nonce_and_difficulty&step=4", page.address())).await;
    page.wait_until("the line below the options is in view", async || is_in_view(".marking").await)
        .await;
    page.set_viewport(390, 664).await;
    page.go_afresh(&format!("{}#lesson=one_bank_five_servers&step=5", page.address())).await;
    page.wait_until("Skip is in view on a phone", async || is_in_view(".marking .why").await).await;

    let site = copy_built_page();
    for (width, height) in [(1280, 570), (390, 664)] {
        let server = serve(site.path());
        page.set_viewport(width, height).await;
        begin_who_may_lead(page, server.address()).await;
        page.wait_until("the explanation is in view", async || is_in_view(".because").await).await;
    }
}

pub(crate) async fn a_frame_warns_before_the_first_answer(page: &Page) {
    let folder = tempfile::tempdir().unwrap();
    let frame = format!(
        r#"<link rel="icon" href="data:,"><iframe width="1200" height="700" src="{}#lesson=who_may_lead"></iframe>"#,
        page.address()
    );
    std::fs::write(folder.path().join("index.html"), frame).unwrap();
    let course = serve(folder.path());
    page.go(course.address()).await;
    page.client().enter_frame(0).await.expect("the course has a frame");
    page.sidebar().shows("This frame saves answers separately").await;
    page.sidebar().button("Use a tab of its own").appears().await;
}

async fn begin_who_may_lead(page: &Page, address: &str) {
    page.go_afresh(&format!("{address}#lesson=who_may_lead")).await;
    page.sidebar().button(IS_BEHIND).click().await;
    page.sidebar().shows("Right.").await;
}

async fn hand_in_from_learn(page: &Page, name: &str) -> String {
    page.button("Learn").click().await;
    hand_in(page, name).await
}

/// Packs each student's text as Moodle's *Download all submissions* does.
fn moodle_zip(texts: &[(&str, &str)]) -> Vec<u8> {
    let mut writer = ZipWriter::new(Cursor::new(Vec::new()));
    for (name, text) in texts {
        let path = format!("{name}_1_assignsubmission_onlinetext/onlinetext.html");
        writer.start_file(path, SimpleFileOptions::default()).unwrap();
        write!(writer, "<!DOCTYPE html><html><body><p>{text}</p></body></html>").unwrap();
    }
    writer.finish().unwrap().into_inner()
}
