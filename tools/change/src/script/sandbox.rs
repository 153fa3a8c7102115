//! The Rhai interpreter in which a user's script runs, with limits on its time and memory, and the
//! small library of numbers, lists and maps that scripts get.
//!
//! Rhai's own library is left out: it can sleep and print, and would add a third to the download.

use super::compare::{self, Strictness};
use super::meter::Meter;
use super::value::Log;
use rhai::{Array, Dynamic, Engine, EvalAltResult, Map, Token};
use std::ops::{Range, RangeInclusive};
use std::rc::Rc;

/// The limits for one call of a handler.
pub(super) const MAX_OPERATIONS: u64 = 20_000;
pub(super) const MAX_CALL_DEPTH: usize = 8;

/// The limits for the code.
pub(super) const MAX_EXPRESSION_DEPTH: usize = 40;
pub(super) const MAX_FUNCTIONS: usize = 100;
pub(super) const MAX_LOCAL_VARIABLES: usize = 64;

/// The limits for one value, with all that is nested in it.
pub(super) const MAX_LIST_ELEMENTS: usize = 512;
pub(super) const MAX_MAP_FIELDS: usize = 1024;
pub(super) const MAX_TEXT_BYTES: usize = 8192;

/// The costs of sorting and of writing a value as text, in copies of that value.
const SORTING_COPIES: u64 = 8;
const PRINTING_COPIES: u64 = 4;

pub(super) type HostResult<T> = Result<T, Box<EvalAltResult>>;

/// The functions and fields that [`engine`] and `host` register, to tell them from misspellings.
pub(super) const LIBRARY: [&str; 29] = [
    "abs",
    "answer_client",
    "append",
    "apply",
    "clear",
    "command",
    "contains",
    "delete_from",
    "empty_log",
    "entries_after",
    "id",
    "is_empty",
    "keys",
    "lastIndex",
    "lastTerm",
    "len",
    "max",
    "min",
    "peers",
    "pop",
    "push",
    "range",
    "remove",
    "reverse",
    "send_append_entries",
    "send_request_vote",
    "sort",
    "term",
    "values",
];

pub(super) fn engine(meter: &Rc<Meter>, strictness: &Rc<Strictness>) -> Engine {
    let mut engine = Engine::new_raw();
    // Every limit is set, because Rhai's defaults differ between debug and release builds.
    engine
        .set_max_operations(MAX_OPERATIONS)
        .set_max_call_levels(MAX_CALL_DEPTH)
        .set_max_expr_depths(MAX_EXPRESSION_DEPTH, MAX_EXPRESSION_DEPTH)
        .set_max_array_size(MAX_LIST_ELEMENTS)
        .set_max_map_size(MAX_MAP_FIELDS)
        .set_max_string_size(MAX_TEXT_BYTES)
        .set_max_variables(MAX_LOCAL_VARIABLES)
        .set_max_functions(MAX_FUNCTIONS)
        .set_strict_variables(true)
        .set_fail_on_invalid_map_property(true)
        .set_allow_anonymous_fn(false)
        // The fast operators would skip those of `compare`.
        .set_fast_operators(false)
        .register_type_with_name::<Log>("log");
    for keyword in ["eval", "Fn", "call", "curry", "print", "debug", "try"] {
        engine.disable_symbol(keyword);
    }

    // Functions can't see constants, so `None` becomes Rhai's own word for nothing.
    #[expect(deprecated, reason = "Rhai marks the interface as volatile, not as outdated")]
    engine.on_parse_token(|token, _, _| match &token {
        Token::Identifier(name) if name.as_str() == "None" => Token::Unit,
        _ => token,
    });
    register_meter(&mut engine, meter);
    register_numbers(&mut engine);
    register_collections(&mut engine, meter, strictness.clone());
    compare::register_operators(&mut engine, strictness);
    engine
}

/// Counts operations, and weighs each local variable that is used and each value in a `${…}`.
fn register_meter(engine: &mut Engine, meter: &Rc<Meter>) {
    let [counter, reader, printer] = std::array::from_fn(|_| meter.clone());
    engine.on_progress(move |count| {
        counter.operations.set(count);
        None
    });
    engine.on_var(move |name, _, context| {
        if let Some(value) = context.scope().get(name) {
            reader.weigh(value, 1)?;
        }
        Ok(None)
    });
    engine.register_fn(rhai::FUNC_TO_STRING, move |value: &mut Dynamic| -> HostResult<String> {
        printer.weigh(value, PRINTING_COPIES)?;
        Ok(value.to_string())
    });
}

fn register_numbers(engine: &mut Engine) {
    engine
        .register_fn("!", |flag: bool| !flag)
        .register_fn("-", i32::saturating_neg)
        .register_fn("abs", i32::saturating_abs)
        .register_fn("min", i32::min)
        .register_fn("max", i32::max)
        .register_fn("range", |from: i32, to: i32| from..to)
        .register_iterator::<Range<i32>>()
        .register_iterator::<RangeInclusive<i32>>();
}

fn register_collections(engine: &mut Engine, meter: &Rc<Meter>, strictness: Rc<Strictness>) {
    let meter = meter.clone();
    engine
        .register_iterator::<Array>()
        .register_fn("len", |list: Array| list.len() as i32)
        .register_fn("is_empty", |list: Array| list.is_empty())
        .register_fn("contains", move |list: Array, wanted: Dynamic| -> HostResult<bool> {
            Ok(compare::contains(&list, &wanted, &strictness)?)
        })
        .register_fn("push", |list: &mut Array, element: Dynamic| list.push(element))
        .register_fn("pop", |list: &mut Array| list.pop().unwrap_or_default())
        .register_fn("clear", |list: &mut Array| list.clear())
        .register_fn("reverse", |list: &mut Array| list.reverse())
        .register_fn("sort", move |list: &mut Array| -> HostResult<()> {
            list.iter().try_for_each(|element| meter.weigh(element, SORTING_COPIES))?;
            Ok(compare::sort(list)?)
        })
        .register_fn("len", |map: Map| map.len() as i32)
        .register_fn("contains", |map: Map, key: &str| map.contains_key(key))
        .register_fn("keys", |map: Map| map.into_keys().map(Dynamic::from).collect::<Array>())
        .register_fn("values", |map: Map| map.into_values().collect::<Array>())
        .register_fn("remove", |map: &mut Map, key: &str| map.remove(key).unwrap_or_default())
        .register_fn("clear", |map: &mut Map| map.clear());
}
