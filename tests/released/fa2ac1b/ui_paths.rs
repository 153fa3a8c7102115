//! Every item that the documentation of fa2ac1b showed under `raftbank::ui`. Compiling is the test.

#![allow(unused_imports, deprecated, reason = "the imports only have to resolve")]

use raftbank::ui::address::{Beside as _, Display as _, Wanted as _, base as _, write as _};
#[cfg(target_arch = "wasm32")]
use raftbank::ui::app::App as _;
#[cfg(target_arch = "wasm32")]
use raftbank::ui::branches::component::{differences as _, pictures as _};
use raftbank::ui::branches::{Contrast as _, ContrastRow as _, short as _};
#[cfg(target_arch = "wasm32")]
use raftbank::ui::clock::component::{FilmView as _, clock_bar as _, speeds as _};
use raftbank::ui::clock::interest::{Interest as _, Pace as _, QUICKER as _, words as _};
use raftbank::ui::clock::{
    Clock as _, Film as _, Reign as _, SPEED_DEFAULT as _, SPEEDS as _, Seek as _, Sign as _,
    Tab as _, branch_name as _, deed_name as _, gaps as _, in_rows as _, nearest_speed as _,
};
use raftbank::ui::command::{Command as _, Download as _, Travel as _, Wish as _};
#[cfg(target_arch = "wasm32")]
use raftbank::ui::dock::axis::component::{sign as _, view as _};
use raftbank::ui::dock::axis::drawing::{
    Align as _, CROSS as _, DIAMOND as _, Drawing as _, Pen as _, Picture as _, Plot as _,
    Room as _, SQUARE as _, Spot as _, TRIANGLE as _, Target as _, Words as _,
};
use raftbank::ui::dock::axis::style::{Ink as _, Style as _};
use raftbank::ui::dock::axis::svg::{on_page as _, svg as _};
use raftbank::ui::dock::axis::{
    Axis as _, AxisCommand as _, Horizon as _, View as _, Window as _, round_step as _, source as _,
};
use raftbank::ui::dock::chain::balances::{Balances as _, Row as _, after as _};
#[cfg(target_arch = "wasm32")]
use raftbank::ui::dock::chain::component::chain_view as _;
use raftbank::ui::dock::chain::dropped::{Branch as _, branches as _};
use raftbank::ui::dock::chain::search::{Search as _, find as _};
use raftbank::ui::dock::chain::{
    Chain as _, ChainBlock as _, Row as _, Search as _, chain as _, columns as _, draw as _,
};
use raftbank::ui::dock::charts::{Chart as _, Charts as _, Point as _, charts as _};
#[cfg(target_arch = "wasm32")]
use raftbank::ui::dock::component::keys::{faults as _, kinds as _, verdict as _};
#[cfg(target_arch = "wasm32")]
use raftbank::ui::dock::component::{dock as _, heights as _};
use raftbank::ui::dock::faults::{
    Fault as _, FaultKind as _, Faults as _, Reign as _, Spell as _, spells as _,
};
#[cfg(target_arch = "wasm32")]
use raftbank::ui::dock::follow::component::follow_view as _;
use raftbank::ui::dock::follow::make::view as _;
use raftbank::ui::dock::follow::{
    Bar as _, Follow as _, FollowState as _, Item as _, Row as _, Way as _,
};
use raftbank::ui::dock::heights::{
    BlocksPane as _, Heights as _, Position as _, block_at as _, block_id as _,
};
use raftbank::ui::dock::history::found::{Found as _, find as _};
use raftbank::ui::dock::history::{
    Client as _, History as _, Kind as _, Operation as _, Verdict as _, history as _,
};
#[cfg(target_arch = "wasm32")]
use raftbank::ui::dock::ledger::component::ledger_view as _;
use raftbank::ui::dock::ledger::{Ledger as _, Line as _, gems as _, ledger as _, role as _};
#[cfg(target_arch = "wasm32")]
use raftbank::ui::dock::links::component::{links_view as _, matrix as _};
use raftbank::ui::dock::links::{Cell as _, Flying as _, Links as _, Matrix as _, links as _};
#[cfg(target_arch = "wasm32")]
use raftbank::ui::dock::log::component::{lines as _, log_view as _};
use raftbank::ui::dock::log::{Before as _, Line as _, Log as _, Query as _, log as _};
#[cfg(target_arch = "wasm32")]
use raftbank::ui::dock::safety::component::safety_view as _;
use raftbank::ui::dock::safety::{Promise as _, Safety as _};
use raftbank::ui::dock::spacetime::make::{diagram as _, selection_of as _};
use raftbank::ui::dock::spacetime::{
    Diagram as _, Kind as _, Lane as _, Mark as _, MarkKind as _, Message as _, Role as _,
    Spell as _,
};
use raftbank::ui::dock::{Ask as _, Open as _, Tab as _, ViewModel as _, Watch as _};
#[cfg(target_arch = "wasm32")]
use raftbank::ui::inspect::component::{InspectorView as _, Props as _, facts_card as _};
use raftbank::ui::inspect::json::html as _;
use raftbank::ui::inspect::{
    Cause as _, Cell as _, CellState as _, Chain as _, Contrast as _, Copies as _, Deed as _,
    Direction as _, Edit as _, EditedPayment as _, Fact as _, File as _, Inspector as _, Item as _,
    Moment as _, TrickChoice as _, rejoin as _, take_out as _,
};
#[cfg(target_arch = "wasm32")]
use raftbank::ui::inspect::{InspectorView as _, facts_card as _};
use raftbank::ui::keys::{
    Deed as _, Focus as _, GROUPS as _, Group as _, Press as _, Shortcut as _, find as _,
    label as _,
};
use raftbank::ui::kit::Icon as _;
use raftbank::ui::kit::decimal::{Decimal as _, hundredths as _, tenths as _, whole as _};
use raftbank::ui::kit::find::{Wanted as _, Word as _};
use raftbank::ui::kit::form::Form as _;
use raftbank::ui::kit::input::{action as _, amount as _, seed as _, warning as _};
use raftbank::ui::kit::link::{loss as _, ms as _, read as _};
#[cfg(target_arch = "wasm32")]
use raftbank::ui::kit::press::{on as _, press as _, press_all as _, value_of as _};
#[cfg(target_arch = "wasm32")]
use raftbank::ui::kit::size::use_size as _;
use raftbank::ui::kit::time::{bare as _, clock as _, clock_and_unit as _, exact as _};
use raftbank::ui::kit::words::{
    capital as _, count as _, escaped as _, list as _, sentence as _, thousands as _,
};
#[cfg(target_arch = "wasm32")]
use raftbank::ui::kit::{choices as _, close_button as _, deed as _, icon_button as _};
#[cfg(target_arch = "wasm32")]
use raftbank::ui::learn::component::{LearnPage as _, Props as _};
use raftbank::ui::learn::editor::{Problem as _, TEMPLATE as _};
use raftbank::ui::learn::progress::{Begun as _, Progress as _};
use raftbank::ui::learn::{
    Learn as _, Lesson as _, Resume as _, Row as _, State as _, chapters as _, found as _,
    resume as _,
};
use raftbank::ui::look::{Look as _, Pane as _, Panel as _, Selection as _, Watch as _};
#[cfg(target_arch = "wasm32")]
use raftbank::ui::own_raft::component::{Message as _, OwnRaft as _, Props as _};
use raftbank::ui::own_raft::{
    EXAMPLE as _, HELPERS as _, LINES as _, OwnLog as _, Row as _, SHOWN_MAX as _, Search as _,
};
#[cfg(target_arch = "wasm32")]
use raftbank::ui::palette::component::{Palette as _, use_palette as _};
use raftbank::ui::palette::{Entry as _, Found as _, Group as _, Search as _, rank as _};
#[cfg(target_arch = "wasm32")]
use raftbank::ui::prepare as _;
use raftbank::ui::reading::deeds::{cut_in_two as _, is_cut as _, pay as _};
use raftbank::ui::reading::lies::{
    disputed as _, find as _, is_accused as _, liars as _, payments as _,
};
use raftbank::ui::reading::logs::{Held as _, Log as _, Logs as _};
use raftbank::ui::reading::messages::{
    blocks as _, hold_back as _, lost as _, name as _, request_name as _, with_article as _,
};
use raftbank::ui::reading::promises::sentence as _;
use raftbank::ui::reading::rules::{label as _, risk as _, see_it_break as _, without as _};
use raftbank::ui::reading::words::typeset as _;
use raftbank::ui::reading::{
    Condition as _, balance_to_come as _, can_talk as _, client_ids as _, copies as _, groups as _,
    leader as _, leader_id as _, members as _, most_advanced as _, term_and_commit as _,
    term_tint as _, voters_reached as _, voters_up as _, votes_needed as _,
};
use raftbank::ui::settings::ThisRun as _;
#[cfg(target_arch = "wasm32")]
use raftbank::ui::settings::component::{Props as _, SettingsPanel as _};
use raftbank::ui::settings::form::{
    Errors as _, Field as _, Form as _, decimal as _, in_parts as _,
};
#[cfg(target_arch = "wasm32")]
use raftbank::ui::share::component::{panel as _, preview as _};
use raftbank::ui::share::options::{
    Form as _, SHAPES as _, Shape as _, ShareOptions as _, Theme as _,
};
use raftbank::ui::share::paper::{Paper as _, Scene as _};
#[cfg(target_arch = "wasm32")]
use raftbank::ui::share::picture::{copy as _, drawing as _, photograph as _};
use raftbank::ui::share::{
    Form as _, Link as _, LinkReady as _, Preview as _, SHAPES as _, Shape as _, Share as _,
    ShareOptions as _, Theme as _, bytes as _, file_name as _, window_title as _,
};
#[cfg(target_arch = "wasm32")]
use raftbank::ui::stage::component::key::{all as _, drawing as _, view as _};
#[cfg(target_arch = "wasm32")]
use raftbank::ui::stage::component::{
    LivePicture as _, OTHER_PICTURE as _, PICTURE as _, Props as _, Stage as _, other_picture as _,
};
use raftbank::ui::stage::controls::{
    Ask as _, Controls as _, PayForm as _, Sign as _, sign as _, signs as _,
};
use raftbank::ui::stage::draw::{
    back as _, client as _, client_class as _, second_line as _, server as _, server_class as _,
};
use raftbank::ui::stage::figure::Figure as _;
use raftbank::ui::stage::geometry::{
    Point as _, Rect as _, between as _, direction as _, distance as _, hull as _, is_inside as _,
    sides as _,
};
use raftbank::ui::stage::moving::{
    ASIDE as _, Dial as _, End as _, LOST_MAX as _, MARKS_MAX as _, Mark as _, MarkKind as _,
    Moving as _, kind as _, way as _,
};
use raftbank::ui::stage::shapes::{Digits as _, Shapes as _, class as _};
use raftbank::ui::stage::{
    BlockMark as _, BlockState as _, Caption as _, ClientMark as _, Emphasis as _, Layout as _,
    LinkMark as _, Moving as _, Needs as _, Picture as _, ServerMark as _, Sizes as _,
    Standing as _, Tone as _, Way as _,
};
use raftbank::ui::state::state as _;
use raftbank::ui::story::announce::since as _;
use raftbank::ui::story::banner::{Banner as _, news as _, refused as _, urgent as _};
#[cfg(target_arch = "wasm32")]
use raftbank::ui::story::component::{Props as _, Speaker as _};
use raftbank::ui::story::deeds::{DEEDS_MAX as _, of as _};
use raftbank::ui::story::guest::{Guest as _, Origin as _, warning as _};
use raftbank::ui::story::promise::{first as _, says as _, voice as _};
use raftbank::ui::story::reader::{Course as _, Phase as _, Reader as _};
use raftbank::ui::story::receipt::voice as _;
use raftbank::ui::story::trial::Trial as _;
use raftbank::ui::story::words::{
    NBSP as _, block as _, by as _, count as _, moment as _, more_copies as _, number as _,
    share as _,
};
use raftbank::ui::story::{
    Bet as _, BetState as _, Check as _, Claim as _, Deed as _, Foot as _, Scene as _, Signed as _,
    Teller as _, Tempo as _, Tone as _, Voice as _, Way as _, WayLook as _, claims as _,
};
use raftbank::ui::tamper::{Link as _, TamperCommand as _, Tampering as _, execute as _};
use raftbank::ui::turn::{Part as _, REFRESH_MS as _, Turn as _, Work as _};
