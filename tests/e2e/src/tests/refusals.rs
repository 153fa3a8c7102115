//! Tests that the workspace's views show a refused payment as refused.

use e2e::Page;

/// One payment is refused in a block and another at once. The views mark both.
pub(crate) async fn refused_payments_look_refused(page: &Page) {
    const PAY: &str = "
        return raftbank.run(1000).then(() => {
            raftbank.act('Carol: transfer Alice 150');
            raftbank.act('Bob: transfer Alice 500');
            return raftbank.run(1000);
        }).then(() => null)";
    const STRUCK: &str = "return [...document.querySelectorAll('.requests s')].map((it) => it.textContent).sort().join()";
    page.start_with(3, &[]).await;
    page.run(PAY, vec![]).await;
    let workspace = page.region("Workspace");

    page.open_tab("Logs").await;
    workspace
        .named("S1, block 2: term 1, Carol → Alice 150, refused: insufficient funds")
        .appears()
        .await;

    page.open_tab("Follow").await;
    workspace.named("Carol 150 to Alice, refused: insufficient funds").click().await;
    workspace.shows("refusal committed").await;
    page.region("Inspector").shows("Refused: insufficient funds").await;
    assert_eq!(page.run(STRUCK, vec![]).await, "150,500");
    workspace.named("Bob 500 to Alice, refused: insufficient funds").click().await;
    workspace.shows("at once, without a block").await;

    page.open_tab("Charts").await;
    workspace.shows("2 refused").await;
    page.open_tab("Safety").await;
    workspace.shows("is refused at once").await;
    page.assert_no_violations().await;
}
