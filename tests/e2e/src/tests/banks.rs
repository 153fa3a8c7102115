//! Tests of *Your banks*, the list of banks that the browser keeps. Every way to leave a bank must
//! keep it, and the status must say truly whether the shown bank is saved.

use super::released::{RELEASES, install_bank, read, wait_for_alice_balance};
use e2e::{Locator, Page};
use fantoccini::key::Key;
use serde_json::{Value, json};

pub(crate) async fn open_settings(page: &Page) {
    page.open_from_menu("Settings servers").await;
}

/// Starts again from the Settings panel, and waits until the new bank is shown.
pub(crate) async fn start_again(page: &Page) {
    open_settings(page).await;
    page.sidebar().button("Start again").click().await;
    wait_for_alice_balance(page, 100).await;
}

/// Waits for a leader, and has Alice pay Bob. Tests tell their banks apart by Alice's balance.
pub(crate) async fn pay(page: &Page, amount: u64) {
    page.leader_in_real_time().await;
    page.pay("Alice", "Bob", amount).await;
}

fn status(page: &Page) -> Locator<'_> {
    page.find("status", "Saving")
}

pub(crate) async fn open_list(page: &Page) -> Locator<'_> {
    let list = page.sidebar().list("Your banks");
    if !list.exists().await {
        status(page).any("button").click().await;
    }
    list.appears().await;
    list
}

/// Waits for a status, and checks that scripts are told the same.
pub(crate) async fn expect_status(page: &Page, text: &str) {
    status(page).shows(text).await;
    assert_eq!(page.state().await["live"], text == "Saved", "{text}");
}

/// Returns one field of each bank in `raftbank.banks()`, newest first.
pub(crate) async fn listed(page: &Page, field: &str) -> Value {
    page.state().await;
    let script = "const field = arguments[0].split('.');
        return raftbank.banks().then((all) => all.map((bank) => field.reduce((at, key) => at[key], bank)))";
    page.run(script, vec![field.into()]).await
}

/// Opens a bank from the list, and waits until it shows this balance for Alice.
pub(crate) async fn open_bank(page: &Page, name: &str, balance: u64) {
    open_list(page).await.button(&format!("Open {name}")).click().await;
    wait_for_alice_balance(page, balance).await;
    expect_status(page, "Saved").await;
}

/// Reloads the page, and checks Alice's balance in the bank that opens.
pub(crate) async fn reload_to(page: &Page, balance: u64) {
    page.reload().await;
    page.set_real_time_speed().await;
    wait_for_alice_balance(page, balance).await;
    expect_status(page, "Saved").await;
}

/// The bank of each release pays, survives its leader's crash, and is left five times over. Those
/// banks and the five new ones must all open again from one list.
pub(crate) async fn released_banks_stay_in_the_list(page: &Page) {
    let mut expected = Vec::new();
    for (number, release) in (0..).zip(RELEASES) {
        install_bank(page, page.address(), release).await;
        page.go(page.address()).await;
        pay(page, 10 * number + 1).await;
        let leader = page.leader().await;
        page.named("Crash the leader").click().await;
        page.wait_until("another server leads", async || page.leader().await != leader).await;
        pay(page, 1).await;
        expected.push(80 - 10 * number);
        // The next release's bank takes the place of the open one, as if the user had pasted it.
        start_again(page).await;
    }
    for amount in 1..=5 {
        pay(page, amount).await;
        expected.push(100 - amount);
        start_again(page).await;
    }
    // Release 0.3.0 had a previous bank.
    expected.push(59);
    expected.sort_unstable();

    reload_to(page, 100).await;

    // Every bank that was left must open with the balance that it had then.
    let banks = page.run("return raftbank.banks()", vec![]).await;
    let mut opened = Vec::new();
    for bank in banks.as_array().expect("a list").iter().filter(|bank| bank["open"] == false) {
        let balance = bank["balances"]["Alice"].as_u64().expect("the entry has balances");
        let state =
            page.run("return raftbank.openBank(arguments[0])", vec![bank["id"].clone()]).await;
        assert_eq!(state["live"], true);
        wait_for_alice_balance(page, balance).await;
        page.leader().await;
        page.assert_no_violations().await;
        opened.push(balance);
    }
    opened.sort_unstable();
    assert_eq!(opened, expected);
}

pub(crate) async fn a_double_click_or_a_setting_costs_no_bank(page: &Page) {
    let sidebar = page.sidebar();
    pay(page, 30).await;
    open_settings(page).await;
    sidebar.find("radio", "3").click().await;
    let double_click = "const button = document.querySelector('.settings [type=submit]');
        button.click(); button.click(); setTimeout(() => button.click(), 80)";
    page.run(double_click, vec![]).await;
    sidebar.shows("Your old bank is kept").await;
    sidebar.named("Timeouts").click().await;
    for seed in ["7", "8"] {
        sidebar.text_field("Seed").fill(&format!("{seed}{}", char::from(Key::Enter))).await;
        page.wait_until("the seed is used", async || {
            page.state().await["seed"] == json!(seed.parse::<u64>().ok())
        })
        .await;
    }
    assert_eq!(listed(page, "balances.Alice").await, json!([100, 70]));
    sidebar.button("Undo").click().await;
    wait_for_alice_balance(page, 70).await;

    // A rule switch adds a bank, and one that the disks would not survive is refused.
    reload_to(page, 70).await;
    open_settings(page).await;
    sidebar.named("Rules").click().await;
    let switch = async |name: &str| {
        let script = "[...document.querySelectorAll('[role=switch]')]
            .find((rule) => rule.textContent.includes(arguments[0])).click()";
        page.run(script, vec![name.into()]).await
    };
    switch("Ask if you could win").await;
    page.wait_until("a bank is added", async || listed(page, "open").await == json!([true, false]))
        .await;
    switch("Sign every payment").await;
    sidebar.shows("nothing was changed").await;
    reload_to(page, 70).await;
    pay(page, 1).await;
    assert_eq!(listed(page, "balances.Alice").await, json!([69, 70]));
}

pub(crate) async fn leaving_compare_cancels_a_rule_switch(page: &Page) {
    pay(page, 30).await;
    page.button("Compare").click().await;
    page.find("radio", "Your own run").click().await;
    expect_status(page, "Not saved").await;
    page.run("raftbank.act('load 20/s'); return raftbank.run(15000)", vec![]).await;
    open_settings(page).await;
    page.sidebar().named("Rules").click().await;
    let switch_and_leave = "document.querySelector('[role=switch]').click();
        [...document.querySelectorAll('nav button')].find((tab) => tab.textContent === 'Bank').click();
        return raftbank.run(20000)";
    page.run(switch_and_leave, vec![]).await;
    // A replay of the same length, which would have ended after the cancelled one.
    page.drop_file(read("610e3e1/faults.run.json")).await;
    page.sidebar().button("Leave").click().await;
    assert_eq!(listed(page, "balances.Alice").await, json!([70]));
    assert_eq!(page.state().await["safety"]["rules_off"], json!(["pre-vote", "check-quorum"]));
    reload_to(page, 70).await;
}

pub(crate) async fn a_branch_says_that_it_is_not_saved_and_can_be_kept(page: &Page) {
    let pay_in_a_branch = async |amount: u64| {
        page.run("return raftbank.run(1000)", vec![]).await;
        page.button("Step back").click().await;
        page.run(
            &format!("raftbank.act('Alice: transfer Bob {amount}'); return raftbank.run(2000)"),
            vec![],
        )
        .await;
    };
    pay(page, 30).await;
    page.pause().await;
    pay_in_a_branch(5).await;
    expect_status(page, "This is a branch").await;
    page.resize(390, 844).await;
    open_list(page).await;
    page.sidebar().button("Continue from this branch").click().await;
    expect_status(page, "Saved").await;
    page.resize(1280, 720).await;
    reload_to(page, 65).await;

    // Keeping a shared run keeps the branch that is shown.
    page.drop_file(read("610e3e1/payments.run.json")).await;
    wait_for_alice_balance(page, 90).await;
    pay_in_a_branch(7).await;
    expect_status(page, "only in this tab").await;
    page.sidebar().button("Keep this one").click().await;
    page.sidebar().shows("Your old bank is kept").await;
    page.go(&format!("{}#lesson=tour", page.address())).await;
    expect_status(page, "This is a lesson").await;
    page.sidebar().button("Leave").click().await;
    reload_to(page, 83).await;
    assert_eq!(listed(page, "balances.Alice").await, json!([83, 65, 70]));
}

pub(crate) async fn a_bank_is_renamed_downloaded_deleted_and_opened_from_its_file(page: &Page) {
    const NAME: &str = "<img src=x> “Rent”";
    pay(page, 30).await;
    start_again(page).await;
    let list = open_list(page).await;
    list.shows("1 payment · 5 servers · Raft as in the paper · used just now").await;
    list.button("Rename Bank 1").click().await;
    list.text_field("Name of the bank").fill(" ").await;
    list.shows("Write a name").await;
    list.text_field("Name of the bank").fill(&format!("{NAME}{}", char::from(Key::Enter))).await;
    list.shows(NAME).await;
    assert_eq!(page.run("return document.querySelector('.banks img')", vec![]).await, Value::Null);

    let file = page.download(&list.button(&format!("Download {NAME}"))).await;
    assert!(file.name.ends_with(".bank.json"), "{}", file.name);
    for (answer, names) in [("Cancel", json!(["Bank 2", NAME])), ("Delete it", json!(["Bank 2"]))] {
        list.button(&format!("Delete {NAME}")).click().await;
        list.shows(&format!("Delete “{NAME}”, with 1 payment?")).await;
        list.button(answer).click().await;
        assert_eq!(listed(page, "name").await, names);
    }

    page.drop_file(&file.text[..file.text.len() / 2]).await;
    page.sidebar().shows("This bank’s file is damaged").await;
    page.drop_file(&file.text).await;
    wait_for_alice_balance(page, 70).await;
    reload_to(page, 70).await;
    assert_eq!(listed(page, "name").await, json!([NAME]));
    let unknown = "return raftbank.openBank('nobody').catch((error) => error.message)";
    assert_eq!(page.run(unknown, vec![]).await, "There is no such bank.");
}

pub(crate) async fn the_list_of_banks_is_accessible(page: &Page) {
    pay(page, 30).await;
    start_again(page).await;
    let list = open_list(page).await;
    page.assert_accessible("html", "the list").await;
    list.button("Rename Bank 2").click().await;
    list.button("Delete Bank 1").press(&char::from(Key::Enter).to_string()).await;
    page.assert_accessible("html", "the list's questions").await;
    assert_eq!(page.run("return document.activeElement.textContent", vec![]).await, "Cancel");
}

/// The browser can fire an event while a command runs. Here it is a key press, within a payment's
/// write.
pub(crate) async fn a_command_during_another_is_not_dropped(page: &Page) {
    page.leader_in_real_time().await;
    let script = "const { setItem } = Storage.prototype;
        Storage.prototype.setItem = function (key, value) {
          if (key === 'raftbank/Bob/requests') {
            Storage.prototype.setItem = setItem;
            document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'p', bubbles: true }));
          }
          setItem.call(this, key, value);
        };
        raftbank.act('Bob: transfer Carol 1')";
    page.run(script, vec![]).await;
    wait_for_alice_balance(page, 90).await;
}
