//! Accessibility checks with axe-core, and helpers that set up the view to be checked.

use crate::page::Page;
use serde_json::{Value, json};
use std::{env, fs};

/// Script that runs axe-core on a selector and returns the serious and critical violations.
///
/// It enables `target-size`, which is off by default. It disables `label-content-name-mismatch`,
/// which requires a control's name to include all its visible text: that would put a server's
/// blocks, and a button's shortcut, into their names.
const RUN_AXE: &str = "
    const rules = { 'target-size': { enabled: true }, 'label-content-name-mismatch': { enabled: false } };
    return axe.run(arguments[0], { resultTypes: ['violations'], rules }).then(({ violations }) => violations
      .filter(({ impact }) => impact === 'serious' || impact === 'critical')
      .map(({ id, help, nodes }) => {
        const first = nodes.slice(0, 4).map((it) => it.html.slice(0, 160)
          + ' | ' + (it.any[0] ?? it.all[0] ?? it.none[0])?.message);
        return `${id} (${nodes.length}): ${help}\\n    ${first.join('\\n    ')}`;
      }));";

impl Page {
    /// Fails if axe-core finds a serious or critical violation within the CSS selector. `context`
    /// is included in the failure message.
    pub async fn assert_accessible(&self, selector: &str, context: &str) {
        if self.run("return Boolean(window.axe)", vec![]).await == json!(false) {
            let file = env::var_os("AXE").unwrap_or("node_modules/axe-core/axe.min.js".into());
            let file = crate::repository().join(file);
            let axe = fs::read_to_string(&file).unwrap_or_else(|error| {
                panic!("cannot read {}: {error}. Run `npm ci`", file.display())
            });
            self.run(&axe, vec![]).await;
        }
        let violations = self.run(RUN_AXE, vec![json!(selector)]).await;
        let violations: Vec<&str> =
            violations.as_array().into_iter().flatten().filter_map(Value::as_str).collect();
        assert!(violations.is_empty(), "{context}:\n{}", violations.join("\n"));
    }

    /// Selects a tab of the workspace, opening the workspace first if necessary.
    pub async fn open_tab(&self, name: &str) {
        if !self.region("Workspace").exists().await {
            self.run("document.activeElement.blur()", vec![]).await;
            self.type_keys("w").await;
        }
        self.region("Workspace").find("tab", name).click().await;
    }

    /// Emulates `prefers-color-scheme`: `light` or `dark`.
    pub async fn set_color_scheme(&self, scheme: &str) {
        let media = json!({ "features": [{ "name": "prefers-color-scheme", "value": scheme }] });
        self.devtools("Emulation.setEmulatedMedia", media).await;
    }

    /// Sets the viewport size in CSS pixels. A width below 500 also emulates a mobile device.
    pub async fn set_viewport(&self, width: u32, height: u32) {
        let metrics = json!({
            "width": width, "height": height, "deviceScaleFactor": 1, "mobile": width < 500,
        });
        self.devtools("Emulation.setDeviceMetricsOverride", metrics).await;
        // The page learns of its size in the next frame, and has its old layout until then.
        self.run("return new Promise(requestAnimationFrame)", vec![]).await;
    }
}
