//! The class's answers to each question, below the table.

use raftbank_grade::QuestionTally;
use raftbank_ui::widgets::Icon;
use yew::prelude::*;

pub(super) fn view(questions: &[QuestionTally]) -> Html {
    html! {
        if !questions.is_empty() {
            <section class="grade-questions" aria-labelledby="grade-questions">
                <h2 id="grade-questions">{ "Questions, most often missed first" }</h2>
                <p>{ "Each student counts once, with their first answer. A skipped question counts as missed." }</p>
                <ol>{ for questions.iter().map(question) }</ol>
            </section>
        }
    }
}

fn question(tally: &QuestionTally) -> Html {
    let bar = |text: &str, students: usize, is_right: bool| {
        html! {
            <li class={classes!(is_right.then_some("is-right"))}>
                <span>
                    { text }
                    if is_right { { " " }<i role="img" aria-label="right">{ Icon::Tick.view() }</i> }
                </span>
                <span class="grade-bar"><i ~style={format!("width:{}%", (100 * students).div_ceil(tally.students()))}></i></span>
                <b>{ students }</b>
            </li>
        }
    };
    let options = tally.options.iter().enumerate();
    html! {
        <li>
            <p>{ tally.summary() }<a class="why" href={tally.link()} target="_blank">{ "Present this step" }</a></p>
            <p>{ &tally.situation }</p>
            <h3>{ &tally.text }</h3>
            <ul>
                { for options.map(|(position, (text, students))| bar(text, *students, position == tally.right)) }
                if tally.skipped > 0 {
                    { bar("(skipped)", tally.skipped, false) }
                }
            </ul>
        </li>
    }
}
