//! Comparisons of a script's values: the six operators, `in`, `sort` and `switch`.
//!
//! Rhai answers `false` when two values are of different kinds, so a forgotten `.term` would look
//! like a flaw of Raft. Here it is a mistake. Only `None` may be tested for equality with anything.
//! A script may mean that `false`, though, so the search then tries it without [`Strictness`].

use super::host::This;
use super::mistake::HostError;
use super::sandbox::HostResult;
use super::value::Log;
use rhai::{Array, Dynamic, Engine, ImmutableString};
use std::cell::Cell;
use std::cmp::Ordering;
use std::ops::{Range, RangeInclusive};
use std::rc::Rc;

/// The kind of a value, in a student's terms.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Kind {
    None,
    Entry,
    Map,
    List,
    Log,
    Server,
    Bool,
    Number,
    Text,
    Range,
    Function,
}

impl Kind {
    fn of(value: &Dynamic) -> Self {
        if value.is_unit() {
            Self::None
        } else if value.is_string() || value.is_char() {
            Self::Text
        } else if value.is_int() {
            Self::Number
        } else if let Ok(map) = value.as_map_ref() {
            let is_entry = map.contains_key("term") && map.contains_key("command");
            if is_entry { Self::Entry } else { Self::Map }
        } else if value.is::<Log>() {
            Self::Log
        } else if value.is::<This>() {
            Self::Server
        } else {
            Self::of_type(value.type_name())
        }
    }

    /// Returns the kind that one of Rhai's messages means by this name.
    pub(super) fn of_type(name: &str) -> Self {
        match name {
            "()" => Self::None,
            "map" => Self::Map,
            "array" => Self::List,
            "log" => Self::Log,
            "server" => Self::Server,
            "bool" => Self::Bool,
            "i32" => Self::Number,
            "Fn" => Self::Function,
            _ if name.to_lowercase().contains("range") => Self::Range,
            _ => Self::Text,
        }
    }

    pub(super) fn noun(self) -> &'static str {
        match self {
            Self::None => "None",
            Self::Entry => "an entry",
            Self::Map => "a map",
            Self::List => "a list",
            Self::Log => "a log",
            Self::Server => "the server",
            Self::Bool => "true or false",
            Self::Number => "a number",
            Self::Text => "a string",
            Self::Range => "a range",
            Self::Function => "a function",
        }
    }
}

/// The treatment of values that cannot be compared, which a script's functions share.
#[derive(Default)]
pub(crate) struct Strictness {
    /// Whether such values count as unequal, and neither as less nor as greater.
    pub is_lenient: Cell<bool>,
    /// Whether a comparison was refused that would otherwise have had that result.
    pub has_refused: Cell<bool>,
}

impl Strictness {
    /// Passes on a comparison's result. A refusal becomes `None` if the script runs leniently.
    pub(crate) fn apply<T>(&self, result: Result<T, HostError>) -> Result<Option<T>, HostError> {
        if self.is_lenient.get() {
            return Ok(result.ok());
        }
        result.map(Some).inspect_err(|_| self.has_refused.set(true))
    }
}

/// Replaces Rhai's comparisons. Numbers and strings have their own, which Rhai finds sooner.
pub(super) fn register_operators(engine: &mut Engine, strictness: &Rc<Strictness>) {
    for (operator, if_equal) in [("==", true), ("!=", false)] {
        let strictness = strictness.clone();
        engine
            .register_fn(operator, move |left: i32, right: i32| (left == right) == if_equal)
            .register_fn(operator, move |left: ImmutableString, right: ImmutableString| {
                (left == right) == if_equal
            })
            .register_fn(operator, move |left: Dynamic, right: Dynamic| -> HostResult<bool> {
                strictness.apply(check_kinds(&left, &right))?;
                Ok(is_equal(&left, &right) == if_equal)
            });
    }
    let orders = [
        ("<", Ordering::is_lt as fn(Ordering) -> bool),
        ("<=", Ordering::is_le),
        (">", Ordering::is_gt),
        (">=", Ordering::is_ge),
    ];
    for (operator, holds) in orders {
        let strictness = strictness.clone();
        engine
            .register_fn(operator, move |left: i32, right: i32| holds(left.cmp(&right)))
            .register_fn(operator, move |left: Dynamic, right: Dynamic| -> HostResult<bool> {
                Ok(strictness.apply(order(&left, &right))?.is_some_and(holds))
            });
    }
}

pub(super) fn contains(
    list: &Array,
    wanted: &Dynamic,
    strictness: &Strictness,
) -> Result<bool, HostError> {
    for element in list {
        // Values of one type are of one kind, except for maps, and types are quicker to compare.
        if wanted.is_map() || wanted.type_id() != element.type_id() {
            strictness.apply(check_kinds(wanted, element))?;
        }
        if is_equal(wanted, element) {
            return Ok(true);
        }
    }
    Ok(false)
}

pub(super) fn sort(list: &mut Array) -> Result<(), HostError> {
    // If all neighbours can be compared, then any two elements can.
    for [one, next] in list.array_windows() {
        order(one, next)?;
    }
    list.sort_by(|left, right| order(left, right).unwrap_or(Ordering::Equal));
    Ok(())
}

/// Refuses two values that could never be equal, because of their kinds.
pub(super) fn check_kinds(left: &Dynamic, right: &Dynamic) -> Result<(), HostError> {
    match (Kind::of(left), Kind::of(right)) {
        (Kind::None, _) | (_, Kind::None) => Ok(()),

        (left, right) if left == right => Ok(()),
        (left, right) => Err(refusal(left, right)),
    }
}

/// Whether two values have the same content.
fn is_equal(left: &Dynamic, right: &Dynamic) -> bool {
    if let Some(ordering) = natural_order(left, right) {
        ordering.is_eq()
    } else if let (Ok(left), Ok(right)) = (left.as_array_ref(), right.as_array_ref()) {
        let mut pairs = left.iter().zip(right.iter());
        left.len() == right.len() && pairs.all(|(left, right)| is_equal(left, right))
    } else if let (Ok(left), Ok(right)) = (left.as_map_ref(), right.as_map_ref()) {
        let mut pairs = left.values().zip(right.values());
        left.keys().eq(right.keys()) && pairs.all(|(left, right)| is_equal(left, right))
    } else {
        is_same::<()>(left, right)
            || is_same::<Log>(left, right)
            || is_same::<Range<i32>>(left, right)
            || is_same::<RangeInclusive<i32>>(left, right)
            || left.is::<This>() && right.is::<This>()
    }
}

/// Whether both values are of this type, and equal.
fn is_same<T: Clone + PartialEq + 'static>(left: &Dynamic, right: &Dynamic) -> bool {
    left.read_lock::<T>().zip(right.read_lock::<T>()).is_some_and(|(left, right)| *left == *right)
}

fn order(left: &Dynamic, right: &Dynamic) -> Result<Ordering, HostError> {
    natural_order(left, right).ok_or_else(|| refusal(Kind::of(left), Kind::of(right)))
}

/// Orders two numbers, two strings or two truth values.
fn natural_order(left: &Dynamic, right: &Dynamic) -> Option<Ordering> {
    let text = |value: &Dynamic| (value.is_char() || value.is_string()).then(|| value.to_string());
    if let (Ok(left), Ok(right)) = (left.as_int(), right.as_int()) {
        Some(left.cmp(&right))
    } else if let (Ok(left), Ok(right)) =
        (left.as_immutable_string_ref(), right.as_immutable_string_ref())
    {
        Some(left.as_str().cmp(right.as_str()))
    } else if let (Ok(left), Ok(right)) = (left.as_bool(), right.as_bool()) {
        Some(left.cmp(&right))
    } else if left.is_char() || right.is_char() {
        Some(text(left)?.cmp(&text(right)?))
    } else {
        None
    }
}

/// Words the mistake of comparing these kinds, or of ordering a kind that has no order.
pub(super) fn refusal(left: Kind, right: Kind) -> HostError {
    let hint = match (left.min(right), left.max(right)) {
        (Kind::None, _) => "None is neither less nor greater than anything. Test for it with ==.",
        (Kind::Entry, Kind::Text) => "Use the entry’s command: add .command.",
        (Kind::Entry, Kind::List) => "Take one entry of the list, such as entries[0].",
        (Kind::Entry, Kind::Log) => "Take one entry of the log, such as this.log[index].",
        (Kind::Entry, Kind::Map) => "Compare one field of each, such as .term.",
        (Kind::Entry, _) => "Use the entry’s term: add .term.",
        (Kind::Map, _) => {
            "Take one value of the map, as in reply.term or this.matchIndex[peer], or its .len()."
        }
        (Kind::List, Kind::List) => "Lists have no order. Compare their elements one by one.",
        (Kind::List, Kind::Text) => "To look for an element, write peer in this.votes.",
        (Kind::List, _) => "Use the list’s length, .len(), or one of its elements.",
        (Kind::Log, _) => "Use this.log.lastIndex or this.log.lastTerm.",
        (Kind::Server, _) => "Its name is this.id.",
        (Kind::Bool, Kind::Number) => {
            "Here true is not 1, and a < b < c is written a < b && b < c."
        }
        (_, Kind::Function) => "To call it, add ().",
        _ => "Compare values of one type, or compare with None.",
    };
    HostError::mistake(format!("This line compares {} with {}.", left.noun(), right.noun()), hint)
}
