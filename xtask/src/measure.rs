//! `cargo xtask measure`: what the page weighs and costs, beside what it should.

use crate::args::MeasureOptions;
use crate::child::run;
use crate::page;
use crate::steps::{test_program, the_browser, weigh};
use crate::tally::Tally;
use crate::tools::{Need, provide};
use crate::workshop::Workshop;

/// Builds the page and measures it. A figure that is over its limit is no failure: a machine that
/// does something else meanwhile would fail too.
pub fn measure(mut workshop: Workshop, options: &MeasureOptions) -> Result<(), String> {
    provide(&mut workshop, Need::Browser)?;
    provide(&mut workshop, Need::Npm)?;
    if !options.built {
        let dist = workshop.dist();
        page::build_first(&mut workshop, page::PUBLISHED, &dist)?;
    }
    if let Err(reason) = weigh(&workshop, &mut Tally::default()) {
        println!("{reason}");
    }
    let mut command = test_program(&workshop, "measure")?;
    command.arg(workshop.dist()).arg(options.hours.to_string());
    if let Some(peer) = &options.peer {
        command.arg("--peer").arg(peer);
    }
    for part in &options.only {
        command.args(["--only", part]);
    }
    if options.only.is_empty() || options.only.iter().any(|part| part == "search") {
        run(workshop.cargo().args(["build", "--release", "--bin", "raftbank"]))?;
        command.arg("--native").arg(workshop.target.join("release").join("raftbank"));
    }
    the_browser(&workshop).name_to(&mut command);
    run(&mut command)
}
