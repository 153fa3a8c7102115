//! Tests of homework, from the students' lessons to the teacher's spreadsheet.

use super::hosting::copy_built_page;
use e2e::{Page, serve};
use raftbank_host::Server;

/// Script that pastes a text and its HTML.
pub(crate) const PASTE: &str = "
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', arguments[0]);
    clipboardData.setData('text/html', arguments[1]);
    document.activeElement.dispatchEvent(new ClipboardEvent('paste', { bubbles: true, cancelable: true, clipboardData }));";

pub(crate) const RIGHT: &str = "S1, from term 1";
pub(crate) const WRONG: &str = "S3, from term 2";

/// The button with which a new visit goes on in a workbook that has no name.
pub(crate) const CONTINUE: &str = "Continue the unnamed work";

/// Three students hand in their work, and the teacher gets a CSV file. Only the page is used.
pub(crate) async fn three_students_work_becomes_a_spreadsheet(page: &Page) {
    // Each student has a server, and so a storage of their own.
    let site = copy_built_page();
    let servers = [(); 3].map(|()| serve(site.path()));
    let [zoe, bob, carol] = servers.each_ref().map(Server::address);

    // Zoë takes a lesson and a challenge. Bob reloads after a wrong answer, and then corrects it.
    answer_terms(page, zoe, RIGHT).await;
    finish_terms(page).await;
    wake_the_bank(page, zoe).await;
    let zoe = hand_in(page, "Zoë").await;
    answer_terms(page, bob, WRONG).await;
    page.reload().await;
    page.sidebar().button(RIGHT).click().await;
    finish_terms(page).await;
    let bob = hand_in(page, "<b>Bob</b>").await;
    answer_terms(page, carol, RIGHT).await;
    finish_terms(page).await;
    let carol = hand_in(page, "Carol").await;

    // The teacher pastes two mails, and drops a form's export.
    let (sidebar, class) = (page.sidebar(), page.find("table", "Class"));
    page.go(page.address()).await;
    let export = format!("Student number,Link\n1003,{carol}\n");
    page.region("Cluster").appears().await;
    page.drop_file(&export).await;
    sidebar.shows("Choose “Grade homework” in Learn").await;
    page.open_from_learn("Grade homework").await;
    page.text_field("Links to grade").click().await;
    page.run(PASTE, vec![quoted_mail(&zoe).into(), "".into()]).await;
    page.run(PASTE, vec!["my work".into(), format!("<a href=\"{bob}\">my work</a>").into()]).await;
    page.drop_file(&export).await;
    sidebar.shows("3 submissions are graded.").await;

    // The class survives a student's own link, and a visit to the bank.
    class.button("<b>Bob</b>").click().await;
    class.list("Lessons").shows("0 of 1 right").await;
    page.go(&format!("{}#{}", page.address(), zoe.split_once('#').unwrap().1)).await;
    sidebar.shows("This link gives the name “Zoë”.").await;
    page.find("list", "Lessons").shows("Wake the bank").await;
    sidebar.button("Close").click().await;
    page.open_from_learn("Grade homework").await;
    class.button("Zoë").click().await;
    for (scheme, width) in [("dark", 390), ("light", 1280)] {
        page.set_color_scheme(scheme).await;
        page.set_viewport(width, 800).await;
        page.assert_accessible("html", &format!("{scheme}, {width} pixels wide")).await;
    }

    let csv = page.download(&sidebar.button("Download CSV")).await;
    assert_eq!(csv.name, "grades.csv");
    let expected = [
        r#""link","name","lesson","result","right","questions","answers","detail","solved","challenges","Student number","terms","wake_the_bank""#,
        r#""paste 1:3","Zoë","2 lessons","graded",1,1,"right",,1,1,,1,"solved""#,
        r#""paste 2:1","<b>Bob</b>","terms","answered",0,1,"wrong",,0,0,,0,"#,
        r#""dropped.json:2","Carol","terms","answered",1,1,"right",,0,0,1003,1,"#,
    ];
    assert_eq!(csv.text.replace("\"\"", "").lines().collect::<Vec<_>>(), expected);
}

/// Long senders, reasons and notes do not make a row higher until it is opened.
pub(crate) async fn twelve_students_fit_a_laptops_window(page: &Page) {
    page.set_viewport(1280, 720).await;
    page.open_from_learn("Grade homework").await;
    page.text_field("Links to grade").click().await;
    let mails = (0..12).map(|student| {
        let link = if student == 0 { "https://example.org/#lesson=terms" } else { ONE_LESSON };
        format!(
            "From: A student with a long name <student{student}@mail.example.org>\n\n{link}\n\n"
        )
    });
    page.run(PASTE, vec![mails.collect::<String>().into(), "".into()]).await;
    page.sidebar().shows("11 submissions are graded. 1 cannot be read.").await;
    let fits = "const table = document.querySelector('.grade-table').getBoundingClientRect();
        return table.bottom <= innerHeight && table.right <= document.querySelector('aside').offsetLeft";
    assert_eq!(page.run(fits, vec![]).await, true);
    let class = page.find("table", "Class");
    class.button("no name").click().await;
    class.shows("paste 1:1").await;
}

/// Rows wait for the lessons' texts, and a failed download can be repeated. A cut link says so.
pub(crate) async fn grading_reports_a_cut_link_and_missing_lessons(page: &Page) {
    let sidebar = page.sidebar();
    page.go(&format!("{}#homework=2.q1YqSy0qzszPU7Iy1FH", page.address())).await;
    sidebar.shows("This link cannot be read.").await;
    sidebar.find("link", "Grade a class").click().await;

    let field = page.text_field("Links to grade");
    field.appears().await;
    page.run("window.kept = fetch; window.fetch = () => Promise.reject('offline');", vec![]).await;
    field.fill(ONE_LESSON).await;
    page.button("Grade").click().await;
    sidebar.shows("The lessons could not be loaded.").await;
    assert!(!sidebar.button("Download CSV").exists().await, "nothing is graded yet");
    page.run("window.fetch = window.kept;", vec![]).await;
    sidebar.button("Try again").click().await;
    page.find("table", "Class").shows("2 of 2 right").await;

    sidebar.button("Clear").click().await;
    sidebar.shows("Paste the links that your students sent").await;
}

/// A link of release 0.4.0, with Alice's answers to one lesson.
const ONE_LESSON: &str = "https://example.org/#lesson=who_may_lead&work=2.q1YqSy0qzszPU7Iy1FHKS8xNVbJScszJTE5V0lEqLE0tLgHKFQPFjFItzFItEs2Bwol5xeVATUpW0QY6RrG1AA";

pub(crate) async fn answer_terms(page: &Page, address: &str, answer: &str) {
    page.go(&format!("{address}#lesson=terms&step=3")).await;
    page.sidebar().button(answer).click().await;
    page.sidebar().shows(if answer == RIGHT { "Right." } else { "Not quite." }).await;
}

async fn finish_terms(page: &Page) {
    let sidebar = page.sidebar();
    sidebar.shows("Right.").await;
    sidebar.button("Next").click().await;
    sidebar.named("Step 4 of 4").appears().await;
    sidebar.button("Next").click().await;
    sidebar.named("Hand in your answers").appears().await;
}

async fn wake_the_bank(page: &Page, address: &str) {
    page.go(&format!("{address}#lesson=wake_the_bank")).await;
    page.sidebar().shows("Alice is waiting").await;
    page.type_keys("4").await;
    page.region("Inspector").button("Restart S4").click().await;
    page.set_real_time_speed().await;
    page.sidebar().button("Continue").click().await;
    page.sidebar().shows("You did it.").await;
}

/// Hands in everything that the student has finished, and returns the link.
pub(crate) async fn hand_in(page: &Page, name: &str) -> String {
    page.named("Hand in your answers").click().await;
    // The name is entered at once, so that no link has only a part of it.
    page.text_field("Your name").click().await;
    page.devtools("Input.insertText", serde_json::json!({ "text": name })).await;
    let link = page.text_field("Link");
    page.wait_for("there is a link", async || {
        Some(link.value().await).filter(|link| link.contains("#homework="))
    })
    .await
}

/// Returns a forwarded mail that wraps and quotes a link.
fn quoted_mail(link: &str) -> String {
    let lines =
        link.as_bytes().chunks(70).map(|line| format!("> {}\n", str::from_utf8(line).unwrap()));
    format!(
        "On Monday, Zoë wrote:\n> Here is my homework:\n{}> Thanks\n> Zoë\n",
        lines.collect::<String>()
    )
}
