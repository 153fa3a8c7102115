//! Tests of the challenge *Try to make the bank lose money*.

use e2e::Page;

/// Faults lose nothing while all rules are on. With one off, the known failure loses money, and the
/// visitor's own bank is unchanged afterwards.
pub(crate) async fn money_is_lost_only_with_a_rule_off(page: &Page) {
    let sidebar = page.sidebar();
    page.leader_in_real_time().await;
    page.pay("Alice", "Bob", 7).await;
    page.run("location.hash = 'lesson=lose_money'", vec![]).await;
    sidebar.shows("0 faults").await;
    page.action("Crash the leader").click().await;
    sidebar.shows("1 fault").await;
    sidebar.shows("0 coins lost").await;
    page.assert_no_violations().await;

    sidebar.button("Switch off a rule").click().await;
    sidebar.named("Pay each request once").click().await;
    sidebar.button("Show me how").click().await;
    sidebar.button("Skip").click().await;
    sidebar.shows("Alice was charged twice").await;
    sidebar.shows("10 coins lost").await;
    sidebar.shows("This rule would have prevented it: Pay each request once").await;

    sidebar.button("Leave").click().await;
    page.wait_until("the bank is back", async || page.balance("Bob").await == Some(107)).await;
}
