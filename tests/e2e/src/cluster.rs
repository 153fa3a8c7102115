//! Helpers that operate and inspect the simulated cluster, through the page's controls and
//! `window.raftbank`.

use crate::locator::Locator;
use crate::page::Page;
use fantoccini::key::Key;
use serde_json::Value;

impl Page {
    /// Presses Pause, and waits until the page has paused.
    pub async fn pause(&self) {
        self.button("Pause").click().await;
        self.button("Play").appears().await;
    }

    /// Opens the menu, and presses the line whose name starts with `label`.
    pub async fn open_from_menu(&self, label: &str) {
        self.button("More").click().await;
        self.named(label).click().await;
    }

    /// Waits until the engine has started, and returns `window.raftbank.state()`.
    pub async fn state(&self) -> Value {
        self.wait_for("the engine runs", async || {
            Some(self.run("return window.raftbank?.state()", vec![]).await).filter(Value::is_object)
        })
        .await
    }

    /// Returns the state of each server.
    pub async fn servers(&self) -> Vec<Value> {
        self.state().await["servers"].as_array().cloned().expect("the state lists the servers")
    }

    /// Waits until the page has started, and raises the speed to 1×.
    pub async fn set_real_time_speed(&self) {
        self.find("combobox", "Speed").choose("1× speed").await;
        // Choosing an option focuses the list, which would then receive the shortcut keys.
        self.run("document.activeElement.blur()", vec![]).await;
    }

    /// Replaces the bank by a new, paused one with this many servers and these rules off.
    pub async fn start_with(&self, servers: u8, rules_off: &[&str]) {
        const START: &str = "
            const { version, config, seed } = raftbank.export();
            const [servers, off] = arguments;
            // The list has the rules that differ from the default, so signatures are on.
            const run = { version, config: { ...config, servers, rules: [...off, 'signatures'] }, seed };
            return raftbank.load({ ...run, actions: [], steps: 0, until: 0 }).then(() => null)";
        self.state().await;
        self.run(START, vec![servers.into(), rules_off.into()]).await;
    }

    /// Replaces the bank by a new, paused one with a fixed seed and fixed keys.
    pub async fn start_fixed_bank(&self) {
        const START: &str = "
            const { version, config } = raftbank.export();
            const run = { version, config: { ...config, identity: '0000000000000001' }, seed: 42 };
            return raftbank.load({ ...run, actions: [], steps: 0, until: 0 }).then(() => null)";
        self.run(START, vec![]).await;
    }

    /// Starts *Find a failure* from the command palette, with the same first seed in every run.
    pub async fn find_a_failure(&self) {
        self.state().await;
        self.fix_random_numbers().await;
        self.run("document.activeElement.blur()", vec![]).await;
        self.type_keys("/").await;
        self.dialog().appears().await;
        self.type_keys(&format!("find a failure{}", char::from(Key::Enter))).await;
    }

    /// Waits until exactly one running server is leader, and returns its name.
    pub async fn leader(&self) -> String {
        self.wait_for("one server leads", async || {
            let [leader] = self.leaders().await.try_into().ok()?;
            Some(leader)
        })
        .await
    }

    /// Raises the speed to 1×, waits for a leader, and returns its name. Most tests start so.
    pub async fn leader_in_real_time(&self) -> String {
        self.set_real_time_speed().await;
        self.leader().await
    }

    /// Submits a payment through the client's card in the diagram, and waits until it is committed.
    pub async fn pay(&self, from: &str, to: &str, amount: u64) {
        let paid = self.committed(from).await;
        self.submit_payment(from, to, amount).await;
        let description = format!("{from}'s payment of {amount} to {to} is committed");
        self.wait_until(&description, async || self.committed(from).await > paid).await;
    }

    /// Submits a payment through the client's card, without waiting for the result.
    pub async fn submit_payment(&self, from: &str, to: &str, amount: u64) {
        let form = self.open_card(from).await;
        form.find("radio", to).click().await;
        form.text_field("Amount").fill(&amount.to_string()).await;
        form.button(&format!("Pay {to} {amount}")).click().await;
        form.text_field("Amount").press(&char::from(Key::Escape).to_string()).await;
        self.wait_until("the card is closed", async || !form.exists().await).await;
    }

    /// Opens a client's card and returns its payment form.
    pub async fn open_card(&self, client: &str) -> Locator<'_> {
        let form = self.find("form", &format!("{client} pays"));
        if !form.exists().await {
            // A card that has no room for buttons is one itself.
            let card = self.client_card(client);
            let pay = self.client_card(client).button("Pay");
            card.appears().await;
            let opener = if pay.exists().await { pay } else { card };
            opener.click().await;
        }
        form.appears().await;
        form
    }

    /// Returns the requests that are listed for a client.
    pub async fn requests(&self, client: &str) -> Vec<Value> {
        let state = self.state().await;
        let clients = state["clients"].as_array().cloned().unwrap_or_default();
        let found = clients.into_iter().find(|other| other["name"] == client);
        found.expect("the client is there")["requests"].as_array().cloned().unwrap_or_default()
    }

    /// Counts the committed requests among those listed for a client.
    pub async fn committed(&self, client: &str) -> usize {
        let requests = self.requests(client).await;
        requests.iter().filter(|request| request["status"] == "committed").count()
    }

    /// Returns the highest commit index of any server.
    pub async fn commit_index(&self) -> u64 {
        let servers = self.servers().await;
        servers.iter().filter_map(|server| server["commit"].as_u64()).max().unwrap_or(0)
    }

    /// Returns an account's balance on the running server with the highest commit index, or `None`
    /// if all are down.
    pub async fn balance(&self, account: &str) -> Option<u64> {
        let state = self.state().await;
        let servers = state["servers"].as_array()?.iter().filter(|server| server["up"] == true);
        let best = servers.max_by_key(|server| server["commit"].as_u64())?;
        best["balances"][account].as_u64()
    }

    /// Waits until the journal in IndexedDB has flushed every change of the bank so far.
    pub async fn wait_for_journal(&self) {
        // The journal's batches, applied in order, must give the bank's keys in localStorage. A read
        // starts only once the writes before it have been flushed.
        const IS_COMPLETE: &str = "return (async () => {
            const kept = new Map();
            for (const [, ...changes] of await raftbankJournal.read(0)) {
              while (changes.length) kept.set(changes.shift(), changes.shift());
            }
            const isOfBank = (key) => key.startsWith('raftbank/') && !key.includes('journal');
            const keys = Object.keys(localStorage).filter(isOfBank);
            return keys.length > 0 && keys.every((key) => kept.get(key) === localStorage.getItem(key));
          })()";
        let is_complete = async || self.run(IS_COMPLETE, vec![]).await == true;
        self.wait_until("the journal has the whole bank", is_complete).await;
    }

    /// Fails if any invariant is violated.
    pub async fn assert_no_violations(&self) {
        let violations = self.state().await["safety"]["violations"].clone();
        assert_eq!(violations, serde_json::json!([]), "an invariant is violated");
    }

    /// Locates one of the three actions by the start of its name.
    pub fn action(&self, name: &str) -> Locator<'_> {
        self.find("group", "Actions").named(name)
    }

    /// Locates a client's card by the start of its name: `Alice` or `Alice, 90, 10 to Bob: paid`.
    pub fn client_card(&self, name: &str) -> Locator<'_> {
        self.region("Clients").named(name)
    }

    /// Locates a server in the diagram.
    pub fn server(&self, id: &str) -> Locator<'_> {
        self.region("Cluster").named(&format!("Server {id},"))
    }

    /// Opens a server's inspector through its menu.
    pub async fn inspect(&self, id: &str) {
        self.server(id).press(&char::from(Key::Enter).to_string()).await;
        self.find("menuitem", "Inspect").click().await;
    }

    async fn leaders(&self) -> Vec<String> {
        let servers = self.servers().await;
        let leaders = servers.iter().filter(|server| server["role"] == "leader");
        leaders.filter_map(|server| server["id"].as_str()).map(str::to_owned).collect()
    }
}
