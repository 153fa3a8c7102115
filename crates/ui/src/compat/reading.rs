//! The items of `ui::reading` in release 0.1.1: queries on the simulated world. They keep their old
//! names here, so that code written for that release still compiles.

pub use crate::model::queries::{
    Condition, can_talk, client_ids, copies, groups, leader, leader_id, members, most_advanced,
    pending_balance as balance_to_come, term_and_commit, term_tint, voters_reached, voters_up,
    votes_needed,
};

pub mod deeds {
    pub use crate::model::queries::actions::{is_cut, minority_partition as cut_in_two, pay};
}

pub mod lies {
    pub use crate::model::queries::lies::{disputed, find, is_accused, liars, payments};
}

pub mod logs {
    pub use crate::model::standing::logs::{Held, Log, Logs};
}

pub mod messages {
    pub use crate::model::queries::messages::{
        blocks, drop_reason as lost, name, request_name, visible_delay as hold_back, with_article,
    };
}

pub mod promises {
    pub use crate::model::queries::invariants::sentence;
}

pub mod rules {
    pub use crate::model::queries::rules::{
        consequence as without, demo_lesson as see_it_break, label, risk,
    };
}

pub mod words {
    pub use crate::text::typeset::typeset;
}
