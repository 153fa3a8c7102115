//! Tests that inject crashes, partitions and Byzantine faults through the page, read their
//! explanations, and recover from them.

use e2e::Page;
use fantoccini::key::Key;
use serde_json::Value;

/// The inspector explains a selected server's state and offers actions for it. `raftbank.why` gives
/// scripts an explanation too.
pub(crate) async fn the_inspector_explains_a_server(page: &Page) {
    let leader = page.leader_in_real_time().await;
    page.type_keys(&leader[1..]).await;
    let inspector = page.region("Inspector");
    inspector.shows(&format!("{leader} leads because")).await;
    inspector.button("Why?").click().await;
    inspector.button("Show the trace").click().await;
    inspector.shows("won the election").await;
    page.type_keys(&char::from(Key::Escape).to_string()).await;

    // The explanation and the actions follow the server's state.
    inspector.button(&format!("Crash {leader}")).click().await;
    inspector.shows(&format!("{leader} crashed.")).await;
    inspector.button("Why?").click().await;
    inspector.button(&format!("Restart {leader}")).click().await;
    inspector.button("Close").click().await;
    page.wait_until("it is closed", async || !inspector.exists().await).await;

    let script = "const why = window.raftbank.why(arguments[0]);
        let refused = '';
        try { window.raftbank.why('the moon'); } catch (error) { refused = error.message; }
        return { why, refused }";
    let result = page.run(script, vec!["no leader".into()]).await;
    assert!(result["why"]["claim"]["is"].is_string(), "{result}");
    assert!(
        result["refused"].as_str().is_some_and(|why| why.contains("not a question")),
        "{result}"
    );
    page.assert_no_violations().await;
}

/// Script that isolates the leader, sends Alice's payment to it, and advances the paused simulation
/// by 300 ms.
const STUCK: &str = "
    const [leader, ...others] = arguments;
    raftbank.act(`partition ${leader};${others.join('-')}`);
    raftbank.act(`Alice: transfer Bob 10 via ${leader}`);
    return raftbank.run(300).then(() => null)";

/// A stuck payment is found, explained and unblocked: in four clicks, and then with three keys.
pub(crate) async fn a_stuck_payment_is_explained_and_unblocked(page: &Page) {
    page.set_real_time_speed().await;
    let inspector = page.region("Inspector");
    let is_healed = async || page.state().await["channel"]["groups"] == Value::Null;

    make_payment_stuck(page).await;
    page.button("More").click().await;
    page.find("menu", "More").named("Workspace").click().await;
    let workspace = page.region("Workspace");
    workspace.find("tab", "Follow").click().await;
    workspace.named("Alice pays Bob 10").click().await;
    inspector.shows("is stuck because").await;
    workspace.shows("cut off").await;
    inspector.button("Heal the network").click().await;
    page.wait_until("the network is healed", is_healed).await;
    play_until_committed(page, 1).await;

    page.type_keys(&char::from(Key::Escape).to_string()).await;
    make_payment_stuck(page).await;
    page.type_keys("y").await;
    page.sidebar().button("Show the trace").appears().await;
    page.type_keys("y").await;
    inspector.shows("is stuck because").await;
    page.type_keys("h").await;
    page.wait_until("the network is healed", is_healed).await;
    play_until_committed(page, 2).await;
    page.assert_no_violations().await;
}

async fn make_payment_stuck(page: &Page) {
    // Until a follower has answered, the leader sends it no further block that could be cut off.
    page.wait_until("a majority has answered", async || page.commit_index().await > 0).await;
    let leader = page.leader().await;
    page.pause().await;
    let others = (1..=5).map(|number| format!("S{number}")).filter(|id| *id != leader);
    let servers = [leader.clone()].into_iter().chain(others).map(Value::from).collect();
    page.run(STUCK, servers).await;
    page.run("document.activeElement.blur()", vec![]).await;
}

async fn play_until_committed(page: &Page, payments: usize) {
    page.button("Play").click().await;
    let paid = async || page.committed("Alice").await == payments;
    page.wait_until("the payment is committed", paid).await;
}

/// Generated load and random faults are switched on in Settings, by mouse and keyboard, and
/// continue after a reload.
pub(crate) async fn load_and_chaos_survive_a_reload(page: &Page) {
    page.leader_in_real_time().await;
    page.open_from_menu("Settings").await;
    page.named("Automatic payments").click().await;
    let rates = page.find("radiogroup", "Payments per second");
    rates.find("radio", "20").click().await;
    page.wait_until("clients pay by themselves", async || page.requests("Alice").await.len() > 3)
        .await;
    let faults = page.find("radiogroup", "Random faults");
    faults.find("radio", "Off").press(&char::from(Key::Left).to_string()).await;
    page.wait_until("faults come", async || page.state().await["chaos"] == "hostile").await;
    page.run("return raftbank.run(20000).then(() => 0)", vec![]).await;
    page.assert_no_violations().await;

    page.reload().await;
    page.set_real_time_speed().await;
    page.wait_until("both go on after a reload", async || {
        let state = page.state().await;
        state["load"] == 20.0 && state["chaos"] == "hostile"
    })
    .await;
    page.run("raftbank.act('chaos off'); raftbank.act('load off')", vec![]).await;
    page.wait_until("everything is answered and all servers run", async || {
        let state = page.state().await;
        let up =
            state["servers"].as_array().expect("servers").iter().all(|server| server["up"] == true);
        up && !state["clients"].to_string().contains("pending")
    })
    .await;
    page.assert_no_violations().await;
}

/// Alice's signed receipt proves her payment, and an altered one does not. Then the leader
/// equivocates: its own signatures prove it, and the cluster continues without it.
pub(crate) async fn signatures_expose_a_byzantine_leader(page: &Page) {
    page.set_real_time_speed().await;
    let (sidebar, inspector) = (page.sidebar(), page.region("Inspector"));
    let receipt = pay_for_receipt(page).await;
    page.drop_file(&receipt).await;
    sidebar.shows("Alice paid Bob 4").await;
    sidebar.shows("This bank agrees").await;
    page.drop_file(&receipt.replace(r#""amount":4"#, r#""amount":9"#)).await;
    sidebar.shows("This receipt proves nothing").await;
    sidebar.button("Close").click().await;

    let liar = page.leader().await;
    page.inspect(&liar).await;
    inspector.button("More actions").click().await;
    inspector.button(&format!("Let {liar} lie")).click().await;
    inspector.named("Show two chains").click().await;
    page.run("raftbank.act('Alice: transfer Bob 5')", vec![]).await;
    sidebar.shows(&format!("{liar} lied")).await;
    sidebar.shows("Alice pays Bob 5").await;
    sidebar.shows("Nobody pays").await;
    sidebar.named("Check the signatures").click().await;
    for expected in ["The first signature is genuine", "The second signature is genuine", "it lied"]
    {
        sidebar.button("Next").click().await;
        sidebar.shows(expected).await;
    }
    sidebar.button("Done").click().await;
    sidebar.named(&format!("Remove {liar} from the cluster")).click().await;
    let has_new_leader = async || {
        let servers = page.servers().await;
        servers.iter().any(|server| server["role"] == "leader" && server["id"] != liar.as_str())
    };
    page.wait_until("another server leads", has_new_leader).await;
}

async fn pay_for_receipt(page: &Page) -> String {
    let inspector = page.region("Inspector");
    page.leader().await;
    page.pay("Alice", "Bob", 4).await;
    page.open_card("Alice").await;
    page.button("−4 to Bob").click().await;
    page.download(&inspector.button("Save Alice’s receipt")).await.text
}

/// Two new banks have the same seed but different signing keys, so one does not accept the other's
/// receipt.
pub(crate) async fn each_new_bank_has_its_own_keys(page: &Page) {
    page.set_real_time_speed().await;
    let receipt = pay_for_receipt(page).await;
    page.reload().await;
    page.set_real_time_speed().await;
    page.drop_file(&receipt).await;
    page.sidebar().shows("This bank agrees").await;

    // A different origin has separate storage.
    page.go(&page.plain_http_address()).await;
    page.set_real_time_speed().await;
    page.pay("Alice", "Carol", 9).await;
    assert_eq!(page.state().await["seed"], 42);
    page.drop_file(&receipt).await;
    page.sidebar().shows("It is from another bank").await;
}

/// The timeline warns when the simulation lags. No machine signs 20,000 payments a second.
pub(crate) async fn the_timeline_warns_when_the_simulation_lags(page: &Page) {
    page.find("combobox", "Speed").choose("100× speed").await;
    page.run("raftbank.act('load 200/s')", vec![]).await;
    page.region("Timeline").shows("this device’s limit").await;
    page.pause().await;
    assert_eq!(page.run("return document.querySelector('.lag') === null", vec![]).await, true);
}

/// Two servers are isolated with the keyboard, and each can rejoin independently.
pub(crate) async fn servers_are_cut_off_and_rejoin_one_by_one(page: &Page) {
    page.pause().await;
    let inspector = page.region("Inspector");
    page.type_keys("4i").await;
    inspector.button("Rejoin S4").appears().await;
    page.type_keys("5i").await;
    inspector.button("Rejoin S5").appears().await;
    page.type_keys("4").await;
    inspector.button("Rejoin S4").click().await;
    inspector.button("Cut off S4").appears().await;
    page.type_keys("5").await;
    inspector.button("Rejoin S5").appears().await;
    page.type_keys("i").await;
    inspector.button("Cut off S5").appears().await;
}
