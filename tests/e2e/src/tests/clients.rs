//! Tests of the client cards and their statements.

use e2e::Page;

/// A card shows each answer while another panel is open. Its statement lists incoming payments, also
/// after a reload, and leads to each payment.
pub(crate) async fn cards_answer_and_statements_survive_a_reload(page: &Page) {
    page.set_real_time_speed().await;
    page.wait_until("the first block is committed", async || page.commit_index().await > 0).await;
    page.client_card("Carol").button("Check balance").click().await;
    page.client_card("Carol").shows("was told 100 at block").await;
    assert!(
        page.client_card("Alice").button("Pay").exists().await,
        "a balance check opens no card"
    );

    page.pause().await;
    page.inspect("S1").await;
    page.submit_payment("Alice", "Bob", 10).await;
    page.client_card("Alice, 100, 10 to Bob: no reply yet").appears().await;
    page.button("Play").click().await;
    page.client_card("Alice, 90, 10 to Bob: paid").appears().await;

    page.submit_payment("Carol", "Alice", 500).await;
    page.client_card("Carol, 100, 500 to Alice: refused, insufficient funds").appears().await;
    let form = page.open_card("Bob").await;
    form.text_field("Amount").fill("500").await;
    form.shows("may be refused").await;
    form.button("Check balance").click().await;
    form.shows("was told 110 at block").await;

    page.reload().await;
    page.client_card("Bob, 110").appears().await;
    page.open_card("Bob").await;
    let statement = page.named("Bob’s statement");
    statement.shows("opening balance").await;
    statement.shows("+10").await;
    statement.button("+10 from Alice").click().await;
    page.region("Inspector").shows("Alice paid Bob 10").await;

    // On a phone, the open card gives the sheet back to show a block.
    page.set_viewport(390, 844).await;
    page.enable_touch().await;
    let form = page.open_card("Bob").await;
    page.tap(".statement .block-number").await;
    page.wait_until("the card is closed", async || !form.exists().await).await;
    page.assert_no_violations().await;
}

/// A course's demonstration: a file's payments are mined, and a server that is cut off shows the old
/// balances until the network heals.
pub(crate) async fn a_file_plays_and_a_server_falls_behind(page: &Page) {
    page.client_card("Bob, 100").appears().await;
    page.drop_file("0 1 30\n2 1 1.5").await;
    page.sidebar().shows("Line 2").await;
    let header = "Payments to replay from the lab,,\nTarget account,Source account,Amount to pay";
    page.drop_file(&format!("{header}\nBen,Ann,$30.00\nAnn,Cy,$900.00\nBen,Cy,$12.00")).await;
    page.client_card("Bob, 142").appears().await;
    page.sidebar().shows("2 paid, 1 refused (line 4)").await;
    page.sidebar().shows("Ben is Bob").await;
    page.sidebar().button("Watch it from the start").click().await;
    page.client_card("Bob, 100").appears().await;

    page.set_real_time_speed().await;
    page.sidebar().shows("2 paid, 1 refused (line 4)").await;
    page.region("Blockchain").named("Block 3").appears().await;
    page.server("S3").click().await;
    page.find("menuitem", "Cut off").click().await;
    page.action("Pay Bob 10").click().await;
    page.client_card("Bob, 152").appears().await;
    page.server("S3").click().await;
    let balances = page.group("Balances on S3");
    for text in ["as of block 3; the bank is at 4", "142", "bank: 152"] {
        balances.shows(text).await;
    }
    page.find("menuitem", "Inspect").click().await;
    page.region("Inspector").group("Balances on S3").shows("bank: 152").await;
    page.open_card("Bob").await;
    page.find("list", "Bob’s balance on each server").shows("142").await;

    page.action("Heal").click().await;
    page.server("S3").click().await;
    balances.shows("as of block 4").await;
    assert!(!balances.text().await.contains("142"), "S3 has kept the old balance");
    page.assert_no_violations().await;
}
