//! Lessons, the tour and challenges.

use e2e::Page;
use fantoccini::key::Key;

/// Whether the page has fetched the lessons.
const FETCHED: &str =
    "return performance.getEntriesByType('resource').some((it) => it.name.includes('lessons'));";

/// A lesson has a short link of its own. Its text comes once it is wanted, and whoever cannot get it is
/// told so.
pub async fn the_page_opens_a_lesson(page: &Page) {
    let story = page.region("Story");
    story.appears().await;
    assert_eq!(page.run(FETCHED, vec![]).await, false, "nobody wants a lesson yet");
    page.go(&format!("{}#lesson=terms", page.address())).await;
    story.shows("Every election starts a new term").await;
    assert_eq!(page.run(FETCHED, vec![]).await, true);

    page.go(&format!("{}#lesson=penguins", page.address())).await;
    story.shows("There is no such lesson.").await;
    story.button("Go on").click().await;

    // A page that has no lessons yet.
    page.go(page.address()).await;
    page.run("window.kept = fetch; window.fetch = () => Promise.reject('offline');", vec![]).await;
    page.button("Learn").click().await;
    page.region("Learn").named("Take the tour").click().await;
    story.shows("This lesson can’t be loaded.").await;
    page.run("window.fetch = window.kept;", vec![]).await;
    story.button("Try again").click().await;
    story.shows("Five servers run one bank.").await;
    page.is_safe().await;
}

/// By pointer: a lesson is found and answered, left and taken up again. Its link is the lesson, in
/// another page, too.
pub async fn a_lesson_is_read(page: &Page) {
    let (learn, story) = (page.region("Learn"), page.region("Story"));
    page.button("Learn").click().await;
    let search = learn.find("searchbox", "Find a lesson");
    search.fill("double spend penguin").await;
    learn.shows("Nothing is found").await;
    search.fill("split brain").await;
    learn.named("Two leaders at once").click().await;

    story.named("Step 1 of 4").appears().await;
    story.button("It has to wait").click().await;
    story.shows("Right. S2 must copy its new block to three of five servers.").await;
    story.button("Next").click().await;
    story.named("Step 2 of 4").appears().await;

    page.button("Learn").click().await;
    learn.shows("Step 2 of 4").await;
    learn.named("Continue").click().await;
    story.named("Step 2 of 4").appears().await;
    story.button("Back").click().await;
    story.named("Step 1 of 4").appears().await;

    page.button("Share").click().await;
    page.text_field("Link").appears().await;
    let link = page.run("return document.getElementById('share-link').value", vec![]).await;
    let link = link.as_str().expect("the link is text").to_owned();
    page.go(&format!("{link}&view=embed")).await;
    story.button("It has to wait").click().await;
    story.shows("Right.").await;
    page.is_safe().await;
}

/// With the keys of a clicker, on a projector: a few words to each step.
pub async fn a_clicker_leads_through_a_lesson(page: &Page) {
    let (learn, story) = (page.region("Learn"), page.region("Story"));
    page.button("Learn").click().await;
    learn.find("searchbox", "Find a lesson").fill("split brain").await;
    learn.named("Two leaders at once").click().await;
    story.button("Leave").appears().await;
    page.button("More").click().await;
    page.named("Projector").click().await;
    story.shows("One bank, two leaders.").await;
    let press = async |key: Key, until: &str| {
        page.wait_until(until, async || {
            page.type_keys(&char::from(key).to_string()).await;
            story.text().await.contains(until)
        })
        .await;
    };
    press(Key::PageDown, "Two of five are not enough.").await;
    press(Key::PageUp, "One bank, two leaders.").await;
    press(Key::Right, "Two of five are not enough.").await;
    press(Key::Left, "One bank, two leaders.").await;
    page.is_safe().await;
}

/// With fingers, on a phone: the tour from its offer to its end.
pub async fn the_tour_fits_a_phone(page: &Page) {
    // An answer, or else the way on.
    const ON: &str = ".bet[aria-disabled=false], .story .foot .button:last-child";
    page.with_room(390, 844).await;
    page.with_fingers().await;
    let story = page.region("Story");
    story.button("Take the tour").appears().await;
    page.tap(".story .foot .button").await;
    for step in 1..=7 {
        let name = format!("Step {step} of 7");
        story.named(&name).appears().await;
        page.wait_until(&format!("{name} is over"), async || {
            page.tap(ON).await;
            !story.named(&name).is_there().await
        })
        .await;
    }
    story.shows("The bank survives crashes, cuts and power failures").await;
    story.button("Try it yourself").click().await;
    story.button("Back to the lesson").appears().await;
    page.is_safe().await;
}

/// What a challenge forbids cannot be pressed; an attempt leaves a sentence; success says why.
pub async fn a_challenge_is_won(page: &Page) {
    let (learn, story) = (page.region("Learn"), page.region("Story"));
    page.at_full_speed().await;
    page.button("Learn").click().await;
    learn.find("searchbox", "Find a lesson").fill("unseat the leader\n").await;
    story.button("Give me a hint").click().await;
    story.shows("What does a leader need from the others?").await;

    let inspector = page.region("Inspector");
    page.server("S1").click().await;
    let cut = inspector.button("Cut off S1");
    cut.appears().await;
    assert!(!inspector.button("Crash S1").is_there().await, "that is forbidden");
    assert!(!inspector.button("Let S1 lie").is_there().await, "no challenge is won by a lie");
    story.shows("Your goal: Make S1 lose the lead").await;
    cut.click().await;
    inspector.button("Close").click().await;
    story.shows("S1 still leads. Press Play to go on.").await;
    story.button("Start again").click().await;
    story.shows("S1 still leads.").await;

    page.server("S1").click().await;
    cut.click().await;
    page.at_full_speed().await;
    page.button("Play").click().await;
    story.shows("You did it.").await;
    story.shows("it stepped down").await;
    story.named("Next: ").appears().await;
}

/// An undo that is left over from one lesson does not put another in the place of the visitor's bank.
pub async fn the_bank_waits_behind_two_lessons(page: &Page) {
    page.at_full_speed().await;
    page.leader().await;
    page.pay("Alice", "Bob", 7).await;
    let story = page.region("Story");
    for _ in 0..2 {
        page.type_keys(&format!("/unseat{}", Key::Enter)).await;
        story.shows("Make S1 lose the lead").await;
        page.button("More").click().await;
        page.named("This run").click().await;
        story.shows("Seed").await;
        assert!(!story.button("Undo").is_there().await, "nothing was done in this lesson");
        story.button("Close").click().await;
        story.button("Leave").click().await;
        page.wait_until("the bank is back", async || page.balance("Bob").await == Some(107)).await;
    }
}

/// The lesson's text arrives after Back, whether a button or a link asked for it.
pub async fn back_cancels_a_lesson_that_is_loading(page: &Page) {
    let seed = page.state().await["seed"].clone();
    let delay = "const fetchLesson = raftbankLesson;
        window.waiting = [];
        window.raftbankLesson = (name) =>
          fetchLesson(name).then((text) => new Promise((give) => waiting.push(() => give(text))))";
    page.run(delay, vec![]).await;
    let go_back_before = async |requests: usize| {
        page.wait_until("the lesson is requested", async || {
            page.run("return waiting.length", vec![]).await == requests
        })
        .await;
        let back = "return new Promise((done) => {
              addEventListener('hashchange', done, { once: true });
              history.back();
            })
            .then(() => waiting.splice(0).forEach((give) => give()))
            .then(() => raftbank.run(100))
            .then((state) => [state.seed, state.live, location.hash])";
        assert_eq!(page.run(back, vec![]).await, serde_json::json!([seed, true, ""]));
        page.region("Story").shows("Now").await;
    };

    // Learn requests the texts once by itself.
    page.button("Learn").click().await;
    page.region("Learn").named("Take the tour").click().await;
    go_back_before(2).await;
    page.run("location.hash = 'lesson=tour'", vec![]).await;
    go_back_before(1).await;

    page.client().forward().await.expect("the browser goes forward");
    page.wait_until("Forward opens the lesson", async || {
        page.run("waiting.splice(0).forEach((give) => give())", vec![]).await;
        page.region("Story").named("Step 1 of").is_there().await
    })
    .await;
}
