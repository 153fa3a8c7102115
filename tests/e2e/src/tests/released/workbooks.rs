//! Tests of the profile of release 0.9.0, in which three students have a workbook each, at the root
//! of a host and in its folder `/course/`.

use super::profile::{open_profile, read_json, stores_of};
use super::written_work::{UNPACK_HOMEWORK, homework_link};
use super::{WITH_WORKBOOKS, read, restore_storage_at};
use crate::tests::banks::listed;
use crate::tests::hosting::{copy, copy_built_page};
use crate::tests::lab::wait_for_fragment;
use e2e::Page;
use serde_json::Value;

const UNNAMED: &str = "Continue the unnamed work";
const ADA: &str = "Continue as Ada Müller";
const BEN: &str = "Continue as Ben";

fn sample(file: &str) -> String {
    read(&format!("{WITH_WORKBOOKS}/{file}"))
}

pub(crate) async fn released_workbooks_give_their_links(page: &Page) {
    expect_workbooks(page, page.address(), [UNNAMED, BEN, ADA], "ben.link").await;
}

pub(crate) async fn a_released_folder_keeps_its_own_workbooks(page: &Page) {
    let host = copy_built_page();
    copy(&crate::built_page(), &host.path().join("course"));
    let server = e2e::serve(host.path());
    let address = format!("{}course/", server.address());
    expect_workbooks(page, &address, [BEN, UNNAMED, ADA], "ben_course.link").await;
}

/// Restores the profile with its localStorage and then without, and hands in each workbook.
async fn expect_workbooks(page: &Page, address: &str, order: [&str; 3], bens_link: &str) {
    let sidebar = page.sidebar();
    let unpack = async |link: &str| page.run(UNPACK_HOMEWORK, vec![link.trim().into()]).await;
    let open_hand_in = async || {
        page.go_afresh(address).await;
        page.open_from_learn("Hand in your answers").await;
    };
    let stores = stores_of(WITH_WORKBOOKS);
    for (keys, new_banks) in [(sample("localStorage.json").as_str(), 0), ("{}", 1)] {
        restore_storage_at(page, address, WITH_WORKBOOKS, keys, &stores).await;
        open_hand_in().await;
        page.wait_until(&format!("the choices are {order:?}"), async || {
            let choices = sidebar.named("Continue").texts().await;
            choices.len() == 3 && choices.iter().zip(order).all(|(text, own)| text.starts_with(own))
        })
        .await;
        page.wait_until("both banks are listed", async || {
            let names = listed(page, "name").await;
            let names = names.as_array().expect("it is a list");
            names.len() == 2 + new_banks && names[new_banks..] == ["Extensions", "Paper “Zürich”"]
        })
        .await;

        for (choice, file) in [(ADA, "ada.link"), (BEN, bens_link)] {
            sidebar.named(choice).click().await;
            let (link, released) = (homework_link(page).await, sample(&format!("homework/{file}")));
            assert_eq!(unpack(&link).await, unpack(&released).await, "{file}");
            open_hand_in().await;
        }

        // A link needs a name, so the release has none of this workbook.
        sidebar.named(UNNAMED).click().await;
        sidebar.text_field("Your name").fill("Cleo").await;
        let link = homework_link(page).await;
        let storage = read_json(&format!("{WITH_WORKBOOKS}/localStorage.json"));
        let record = storage["raftbank-work/fd627f0dd4855070"].as_str().expect("it is text");
        let record: Value = serde_json::from_str(record).expect("it has one lesson");
        assert_eq!(unpack(&link).await["lessons"], Value::from([record["work"].clone()]));
        page.go_afresh(&link).await;
        sidebar.shows("0 of 1 right").await;
    }
}

pub(crate) async fn the_profile_of_0_9_keeps_its_progress_and_its_drafts(page: &Page) {
    let (learn, logs) = (page.region("Learn"), page.region("Logs"));
    open_profile(page, WITH_WORKBOOKS).await;
    page.open_from_learn("Hand in your answers").await;
    page.sidebar().named(ADA).click().await;
    homework_link(page).await;
    page.button("Learn").click().await;
    learn.named("Continue").shows("Old blocks do not count").await;
    learn.named("Continue").shows("Step 4 of").await;
    learn.button("Write a lesson").click().await;
    assert_eq!(learn.text_field("Text of the lesson").value().await, sample("lesson.txt"));

    page.go(&format!("{}#lab", page.address())).await;
    logs.button("Your earlier logs").click().await;
    logs.button("Use these logs").appears().await;
    assert_eq!(logs.any("textbox").value().await, "Ann: 1 1 2\nBo: 1 ?");
    logs.button("Your earlier logs").click().await;
    wait_for_fragment(page, "#lab=1.2.4_2E-1.2-1.3&ask=election").await;
    assert_eq!(logs.text_field("S1, index 3").value().await, "4.");
}
