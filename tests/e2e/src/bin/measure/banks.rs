//! Measures what a long list of banks costs: opening the list, and a first payment after a reload.
//!
//! Each is the median of five, with one bank and again with a hundred. The times are taken in the
//! page, from the press to the next frame after the result is there.

use crate::{Bench, Limit, percentile};
use e2e::Page;

const ROUNDS: usize = 5;

/// Script that adds banks with one payment each, until there are this many.
const ADD_BANKS: &str = "return (async (wanted) => {
      await raftbank.run(1500);
      raftbank.act('Alice: transfer Bob 1');
      await raftbank.run(1000);
      const run = raftbank.export();
      for (let count = (await raftbank.banks()).length; count < wanted; count++) await raftbank.load(run);
    })(arguments[0])";

/// Script that returns the milliseconds until the list has this many rows.
const OPEN_LIST: &str = "return (async (rows) => {
      const start = performance.now();
      document.querySelector('.save-status button').click();
      do await new Promise(requestAnimationFrame);
      while (document.querySelectorAll('.banks > li').length < rows);
      await new Promise(requestAnimationFrame);
      document.querySelector('.save-status button').click();
      return performance.now() - start;
    })(arguments[0])";

/// Script that pays, and returns the milliseconds from the start of the page until that is committed.
const FIRST_PAYMENT: &str = "return (async () => {
      raftbank.act('Bob: transfer Carol 1');
      const isPaid = () => raftbank.state().clients[1].requests.some(({ status }) => status === 'committed');
      while (!isPaid()) await raftbank.run(100);
      return performance.now();
    })()";

pub(crate) fn measure(bench: &mut Bench) {
    for banks in [1, 100] {
        let (list_ms, payment_ms) =
            bench.in_new_browser(async |page| time_with(page, &bench.address, banks).await);
        let limit = Some(Limit::Peer);
        bench.record(format!("opening a list of {banks}"), percentile(list_ms, 0.5), "ms", limit);
        let label = format!("from a reload to a first payment, with a list of {banks}");
        bench.record(label, percentile(payment_ms, 0.5), "ms", None);
    }
}

/// Makes this many banks. Returns each round's milliseconds for the list and for the payment.
async fn time_with(page: &Page, address: &str, banks: u64) -> (Vec<f64>, Vec<f64>) {
    page.go(address).await;
    page.state().await;
    // A script must end within the driver's time limit.
    for wanted in (1..banks).step_by(20).chain([banks]) {
        page.run(ADD_BANKS, vec![wanted.into()]).await;
    }
    let (mut list_ms, mut payment_ms) = (Vec::new(), Vec::new());
    for _ in 0..ROUNDS {
        page.reload().await;
        page.state().await;
        payment_ms.extend(page.run(FIRST_PAYMENT, vec![]).await.as_f64());
        list_ms.extend(page.run(OPEN_LIST, vec![banks.into()]).await.as_f64());
    }
    (list_ms, payment_ms)
}
