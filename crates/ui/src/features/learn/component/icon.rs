//! Small SVG icons for the course's chapters, in the style of the cluster diagram.

use raftbank_scenario::library::Chapter;
use yew::prelude::*;

pub(crate) fn of(chapter: Chapter) -> Html {
    let drawing = match chapter {
        Chapter::Idea => {
            r#"<polygon class="hex" stroke-width="2" points="36,7 44.7,12 44.7,22 36,27 27.3,22 27.3,12"/><circle class="disc o" cx="16" cy="40" r="8"/><circle class="disc o" cx="56" cy="40" r="8"/><path class="wire" d="M29 25l-7 8M43 25l7 8M25 40h22"/>"#
        }
        Chapter::Elections => {
            r#"<g class="t2"><circle class="ring" stroke-width="4" cx="28" cy="28" r="17"/><path class="arc" stroke-width="4" d="M28 11a17 17 0 0 1 14.7 8.5"/></g><path fill="var(--open)" d="M58 20l8 14H50z"/>"#
        }
        Chapter::Agreement => {
            r#"<rect class="t1 blk " x="9" y="5" width="16" height="13" rx="3"/><rect class="t1 blk " x="28" y="5" width="16" height="13" rx="3"/><rect class="t1 blk p" x="47" y="5" width="16" height="13" rx="3"/><rect class="t1 blk " x="9" y="21.5" width="16" height="13" rx="3"/><rect class="t1 blk " x="28" y="21.5" width="16" height="13" rx="3"/><rect class="t1 blk p" x="47" y="21.5" width="16" height="13" rx="3"/><rect class="t1 blk " x="9" y="38" width="16" height="13" rx="3"/><rect class="t1 blk " x="28" y="38" width="16" height="13" rx="3"/><rect class="t1 blk e" x="47" y="38" width="16" height="13" rx="3"/>"#
        }
        Chapter::Failures => {
            r#"<circle class="disc o" cx="18" cy="28" r="10"/><polygon class="hex" stroke-width="2" points="56,18 64.7,23 64.7,33 56,38 47.3,33 47.3,23"/><path class="gap" d="M36 6v46"/>"#
        }
        Chapter::Chain => {
            r#"<g class="t1"><rect class="blk" x="3" y="19" width="18" height="18" rx="4"/></g><g class="t2"><rect class="blk" x="27" y="19" width="18" height="18" rx="4"/></g><g class="t3"><rect class="blk" x="51" y="19" width="18" height="18" rx="4"/></g><path class="link" d="M20 28h8M44 28h8"/>"#
        }
        Chapter::Rules => {
            r#"<rect x="14" y="17" width="44" height="22" rx="11" fill="none" stroke="var(--ink)" stroke-width="2"/><circle cx="25" cy="28" r="7" fill="var(--ink)"/>"#
        }
        Chapter::Challenges => {
            r#"<polygon points="36,9 52.5,18.5 52.5,37.5 36,47 19.5,37.5 19.5,18.5" fill="none" stroke="var(--ink)" stroke-width="2" stroke-dasharray="4 3.5"/><path d="m28 28 6 6 11-12" fill="none" stroke="var(--money)" stroke-width="3" stroke-linecap="round" stroke-linejoin="round"/>"#
        }
        Chapter::Tour => "",
    };
    svg(drawing)
}

pub(crate) fn core_path() -> Html {
    svg(
        r#"<path class="link" fill="none" d="M12 40 28 18 44 38 60 16"/><g fill="var(--accent)"><circle cx="12" cy="40" r="6"/><circle cx="28" cy="18" r="6"/><circle cx="44" cy="38" r="6"/><circle cx="60" cy="16" r="6"/></g>"#,
    )
}

fn svg(drawing: &str) -> Html {
    let drawing = format!("<svg viewBox=\"0 0 72 56\" aria-hidden=\"true\">{drawing}</svg>");
    Html::from_html_unchecked(drawing.into())
}
