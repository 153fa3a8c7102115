//! What the tests ask of the cluster: through the page's own controls, and its `window.raftbank`.

use crate::locator::Locator;
use crate::page::Page;
use fantoccini::key::Key;
use serde_json::Value;

impl Page {
    /// Presses Pause, and waits until the page has paused.
    pub async fn stop_the_clock(&self) {
        self.button("Pause").click().await;
        self.button("Play").appears().await;
    }

    /// `window.raftbank.state()`, as soon as the engine runs.
    pub async fn state(&self) -> Value {
        self.wait_for("the engine runs", async || {
            Some(self.run("return window.raftbank?.state()", vec![]).await).filter(Value::is_object)
        })
        .await
    }

    /// Waits until the page runs, then lets time pass quickly.
    pub async fn at_full_speed(&self) {
        self.find("combobox", "Speed").choose("1× speed").await;
        // The driver chooses as a keyboard does, after which keys belong to the list.
        self.run("document.activeElement.blur()", vec![]).await;
    }

    /// Starts the bank again, paused, with so many servers and these rules off.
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

    /// Starts a search from the palette.
    pub async fn find_a_failure(&self) {
        self.state().await;
        self.run("document.activeElement.blur()", vec![]).await;
        self.type_keys("/").await;
        self.dialog().appears().await;
        self.type_keys(&format!("find a failure{}", char::from(Key::Enter))).await;
    }

    /// Waits until there is exactly one leader among the servers that are up, and gives its name.
    pub async fn leader(&self) -> String {
        self.wait_for("one server leads", async || {
            let [leader] = self.leaders().await.try_into().ok()?;
            Some(leader)
        })
        .await
    }

    /// Lets a client pay another, by its card in the picture, and waits until the payment is
    /// committed.
    pub async fn pay(&self, from: &str, to: &str, amount: u64) {
        let paid = self.committed(from).await;
        self.ask_to_pay(from, to, amount).await;
        let what = format!("{from}'s payment of {amount} to {to} is committed");
        self.wait_until(&what, async || self.committed(from).await > paid).await;
    }

    /// The same, without waiting for what comes of it.
    pub async fn ask_to_pay(&self, from: &str, to: &str, amount: u64) {
        let form = self.card(from).await;
        form.find("radio", to).click().await;
        form.text_field("Amount").fill(&amount.to_string()).await;
        form.button(&format!("Pay {to} {amount}")).click().await;
        form.text_field("Amount").press(&char::from(Key::Escape).to_string()).await;
        self.wait_until("the card is closed", async || !form.is_there().await).await;
    }

    /// A client's card, opened.
    pub async fn card(&self, client: &str) -> Locator<'_> {
        let form = self.find("form", &format!("{client} pays"));
        if !form.is_there().await {
            self.region("Cluster").named(&format!("{client}, ")).click().await;
        }
        form.appears().await;
        form
    }

    /// How many of a client's listed transfers are committed.
    pub async fn committed(&self, client: &str) -> usize {
        let state = self.state().await;
        let clients = state["clients"].as_array().cloned().unwrap_or_default();
        let it = clients.into_iter().find(|it| it["name"] == client).expect("the client is there");
        let requests = it["requests"].as_array().cloned().unwrap_or_default();
        requests.iter().filter(|request| request["status"] == "committed").count()
    }

    /// The highest height that some server knows to be committed.
    pub async fn height(&self) -> u64 {
        let state = self.state().await;
        let servers = state["servers"].as_array().cloned().unwrap_or_default();
        servers.iter().filter_map(|server| server["commit"].as_u64()).max().unwrap_or(0)
    }

    /// What an account holds by the server that knows the most; nothing if none is up.
    pub async fn balance(&self, account: &str) -> Option<u64> {
        let state = self.state().await;
        let servers = state["servers"].as_array()?.iter().filter(|server| server["up"] == true);
        let best = servers.max_by_key(|server| server["commit"].as_u64())?;
        best["balances"][account].as_u64()
    }

    /// Fails if a judge objects.
    pub async fn is_safe(&self) {
        let violations = self.state().await["safety"]["violations"].clone();
        assert_eq!(violations, serde_json::json!([]), "the judges object");
    }

    /// The place of a server in the picture.
    pub fn server(&self, id: &str) -> Locator<'_> {
        self.region("Cluster").named(&format!("Server {id},"))
    }

    async fn leaders(&self) -> Vec<String> {
        let state = self.state().await;
        let servers = state["servers"].as_array().cloned().unwrap_or_default();
        let leads = servers.iter().filter(|server| server["role"] == "leader");
        leads.filter_map(|server| server["id"].as_str()).map(str::to_owned).collect()
    }
}
