//! What axe-core says of the page.

use crate::page::Page;
use serde_json::{Value, json};
use std::{env, fs};

/// Runs axe-core on a part of what is shown, also with a rule that it leaves off by itself, on the size
/// of what can be pressed. One rule is off: it wants the name of a control to hold all that is seen on
/// it, which for a server would be its blocks, too, and for a button its key. Lesser findings are
/// advice, and are left out.
const JUDGE: &str = "
    const rules = { 'target-size': { enabled: true }, 'label-content-name-mismatch': { enabled: false } };
    return axe.run(arguments[0], { resultTypes: ['violations'], rules }).then(({ violations }) => violations
      .filter(({ impact }) => impact === 'serious' || impact === 'critical')
      .map(({ id, help, nodes }) => {
        const first = nodes.slice(0, 4).map((it) => it.html.slice(0, 160)
          + ' | ' + (it.any[0] ?? it.all[0] ?? it.none[0])?.message);
        return `${id} (${nodes.length}): ${help}\\n    ${first.join('\\n    ')}`;
      }));";

impl Page {
    /// Fails if axe-core has a serious or critical finding in what this CSS selector finds.
    pub async fn is_accessible(&self, part: &str, moment: &str) {
        if self.run("return Boolean(window.axe)", vec![]).await == json!(false) {
            let file = env::var_os("AXE").unwrap_or("node_modules/axe-core/axe.min.js".into());
            let file = crate::repository().join(file);
            let axe = fs::read_to_string(&file).unwrap_or_else(|error| {
                panic!("cannot read {}: {error}. Run `npm ci`", file.display())
            });
            self.run(&axe, vec![]).await;
        }
        let found = self.run(JUDGE, vec![json!(part)]).await;
        let found: Vec<&str> =
            found.as_array().into_iter().flatten().filter_map(Value::as_str).collect();
        assert!(found.is_empty(), "{moment}:\n{}", found.join("\n"));
    }

    /// Opens a view of the workspace.
    pub async fn open_tab(&self, name: &str) {
        if !self.region("Workspace").is_there().await {
            self.run("document.activeElement.blur()", vec![]).await;
            self.type_keys("w").await;
        }
        self.region("Workspace").find("tab", name).click().await;
    }

    /// Shows the page as it is for those who prefer this colour scheme, `light` or `dark`.
    pub async fn prefer(&self, scheme: &str) {
        let media = json!({ "features": [{ "name": "prefers-color-scheme", "value": scheme }] });
        self.developer_tools("Emulation.setEmulatedMedia", media).await;
    }

    /// Gives the page exactly this much room, in CSS pixels, as a telephone does if it is narrow.
    pub async fn with_room(&self, width: u32, height: u32) {
        let metrics = json!({
            "width": width, "height": height, "deviceScaleFactor": 1, "mobile": width < 500,
        });
        self.developer_tools("Emulation.setDeviceMetricsOverride", metrics).await;
    }
}
