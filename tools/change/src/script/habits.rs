//! Habits from Go, Python and JavaScript, and what to write instead.

use super::mistake::Mistake;
use super::tokens::Tokens;

pub(super) const MAP_HINT: &str = "A map is written #{ name: value }, and an empty one #{}.";
const FOR_HINT: &str =
    "Write for peer in this.peers { … }, for i in range(0, count) { … } or while condition { … }.";
const IF_HINT: &str = "Write if condition { a } else { b }, which is a value too.";
const LOOP_HINT: &str = "Go through the list with for element in list { … }.";
const LENGTH_HINT: &str = "Write .len() for a list or a map, and .lastIndex for a log.";
const SLICE_HINT: &str = "Use this.log.entries_after(index, count) or this.log.delete_from(index).";
const PRINT_HINT: &str = "A failing run shows every variable after each step.";
const NUMBER_HINT: &str = "All numbers are whole, and / drops the remainder.";

/// Symbols and words that the parser refuses. Alternatives are separated by commas, and the tokens
/// of one alternative by spaces.
const WORDS: [(&str, &str); 38] = [
    ("and", "Write && instead."),
    ("or", "Write || instead."),
    ("not in", "Write !in instead."),
    ("is not,!==,< >", "Write != instead."),
    ("not", "Write ! instead."),
    ("is,===", "Write == instead."),
    ("True", "Write true instead."),
    ("False", "Write false instead."),
    ("null,nil,none,undefined,NULL", "Write None instead."),
    ("self", "Write this instead."),
    ("elif,elseif,elsif", "Write else if instead."),
    ("var,let mut", "Write let instead."),
    (":=", "Write let name = value; to declare a variable."),
    ("let this", "Leave out the let to change a variable of the server."),
    ("def,func,function", "Write fn name(parameters) { … } instead."),
    ("++", "Write += 1 instead."),
    ("--", "Write -= 1 instead."),
    ("# {", MAP_HINT),
    ("#", "Write // for a comment, or #{ for a map."),
    ("?", IF_HINT),
    ("->", "Leave out the types."),
    ("...", LOOP_HINT),
    ("lambda", "Define a function with fn, or use a for loop."),
    ("pass", "Leave the braces empty."),
    ("raise,assert,panic", "Write if condition { throw \"reason\"; } instead."),
    ("del,delete", "Write map.remove(key) or this.log.delete_from(index) instead."),
    ("new,map [", "Write [] for a list, and #{} for a map."),
    ("match,case,default", "Write switch value { \"leader\" => { … } _ => { … } } instead."),
    ("Math . floor,Math . ceil,Math . trunc,math . floor,math . ceil,math . Floor", NUMBER_HINT),
    ("Math,math", "Write min(a, b), max(a, b) or abs(a), with nothing in front."),
    ("Object", "Write map.keys() or map.values() instead."),
    ("sort .,slices .", "Write list.sort(), or value in list."),
    ("print,debug,console,fmt", PRINT_HINT),
    ("try,catch,except", "Test the condition with if."),
    ("eval,import", "A script can use only its own functions and the built-in ones."),
    ("go,async,await", "Call it directly. Sending a message never waits."),
    ("class,struct", "Declare a server’s variables in initial_state(), and use maps for the rest."),
    ("global,nonlocal", "A server’s variables are this.name."),
];

/// Functions and methods that scripts lack.
const FUNCTIONS: [(&str, &str); 12] = [
    ("length,size,count", LENGTH_HINT),
    (
        "includes,has,hasOwnProperty,indexOf,index,contains_key",
        "Write value in list, or key in map.",
    ),
    ("add,insert,put,unshift", "Write list.push(value) or map[key] = value, or define it with fn."),
    ("extend,concat", "Write list += other, or this.log.append(entry) for each entry."),
    ("slice,splice,truncate", SLICE_HINT),
    ("get,at,last", "Write map[key] or list[index]. Test with key in map whether a key is there."),
    ("delete,discard", "Write map.remove(key) or this.log.delete_from(index)."),
    ("sorted,reversed", "Write list.sort(); or list.reverse();, which change the list."),
    (
        "sum,any,all,map,filter,forEach,some,every,reduce,find,enumerate,items,entries,zip",
        LOOP_HINT,
    ),
    ("floor,ceil,round,int", NUMBER_HINT),
    ("make,set,list,dict", "Write [] for a list or a set, and #{} for a map."),
    ("copy,clone,deepcopy", "Leave it out. Every assignment makes a copy."),
];

/// Returns what to write instead of a function that doesn't exist.
pub(super) fn function_hint(name: &str) -> Option<&'static str> {
    let known = FUNCTIONS.iter().find(|(names, _)| names.split(',').any(|other| other == name));
    known.map(|(_, hint)| *hint)
}

/// Returns what to write instead of a field that doesn't exist.
pub(super) fn field_hint(name: &str) -> Option<&'static str> {
    matches!(name, "length" | "size").then_some(LENGTH_HINT)
}

/// Returns the first habit on the line of the token that the parser has refused.
pub(super) fn cause_of_error(tokens: &Tokens, refused: usize) -> Option<Mistake> {
    let declared = tokens.declared();
    let line = tokens.of_line(refused);

    // A list comprehension is refused at its first variable, long before its `for`.
    let is_comprehension = |at: &usize| {
        let mut inside = tokens.siblings(at + 1).take_while(|inner| *inner < tokens.closing(*at));
        tokens.text(*at) == "[" && inside.any(|inner| tokens.text(inner) == "for")
    };
    if let Some(at) = line.clone().find(is_comprehension) {
        return Some(tokens.mistake(at, "Rhai has no list comprehensions.", LOOP_HINT));
    }

    // A habit may show only a few tokens after the refused one, as in `Reply{Term: 1}`.
    (line.start..line.end.min(refused + 4)).find_map(|at| {
        let is_own_name = declared.contains(tokens.text(at))
            || tokens.name(at).is_some()
                && (tokens.previous(at) == "." || tokens.text(at + 1) == ":");
        let word = if is_own_name { None } else { foreign_word(tokens, at) };
        word.or_else(|| {
            let (problem, hint) = foreign_form(tokens, at, refused)?;
            Some(tokens.mistake(at, problem, hint))
        })
    })
}

fn foreign_word(tokens: &Tokens, at: usize) -> Option<Mistake> {
    WORDS.iter().find_map(|(alternatives, hint)| {
        let is_here = |word: &&str| tokens.are(at, &word.split(' ').collect::<Vec<_>>());
        let word = alternatives.split(',').find(is_here)?;
        let word = word.replace(" . ", ".").replace(" .", ".").replace("< >", "<>");
        // Rhai has these, but they are switched off.
        let problem = match word.as_str() {
            "print" | "debug" => "Scripts here cannot print.".to_owned(),
            "eval" | "import" | "try" | "catch" => format!("Scripts here cannot use “{word}”."),
            _ => format!("Rhai has no “{word}”."),
        };
        Some(tokens.mistake(at, problem, *hint))
    })
}

/// Recognises a form of another language that is made of Rhai's own tokens.
fn foreign_form(
    tokens: &Tokens,
    at: usize,
    refused: usize,
) -> Option<(&'static str, &'static str)> {
    let line = tokens.of_line(at);
    let line_has = |text| line.clone().any(|at| tokens.text(at) == text);
    match tokens.text(at) {
        "for" => {
            let has_variables = tokens.name(at + 1).is_some()
                || tokens.text(at + 3) == "," && tokens.text(at + 1) == "(";
            let is_rhai = has_variables && tokens.text(tokens.closing(at + 1) + 1) == "in";
            (!is_rhai).then_some(("Rhai has no such for loop.", FOR_HINT))
        }
        "if" if at == refused && line_has("else") && !line_has("{") => {
            Some(("Rhai has no “a if condition else b”.", IF_HINT))
        }
        "=>" if !tokens.indices().any(|at| tokens.text(at) == "switch") => {
            Some(("Rhai has no arrow functions.", "Define a function with fn, or use a for loop."))
        }
        "'" | "“" | "”" | "‘" | "’" => Some((
            "These quotes don’t make a string.",
            "Write it in straight double quotes, as in \"leader\".",
        )),
        "|" if at == refused => {
            Some(("Scripts have no closures.", "Define a function with fn, or use a for loop."))
        }
        "." if tokens.integer(at + 1).is_some() => {
            Some(("Scripts have no fractions.", NUMBER_HINT))
        }
        "{" if matches!(tokens.previous(at), "return" | "=" | "," | "(")
            && tokens.text(at + 2) == "," =>
        {
            Some(("These braces make a block, not a map.", MAP_HINT))
        }
        ":" => misplaced_colon(tokens, at),
        _ => None,
    }
}

fn misplaced_colon(tokens: &Tokens, at: usize) -> Option<(&'static str, &'static str)> {
    let enclosing = (0..at).rev().find(|opening| tokens.closing(*opening) > at);
    let line = tokens.of_line(at);
    let begins_block = matches!(tokens.text(line.start), "if" | "else" | "for" | "while" | "fn");
    let is_in_parameters = enclosing.is_some_and(|opening| tokens.text(opening) == "(");
    Some(match enclosing.map(|opening| tokens.text(opening)) {
        Some("#{") => return None,
        Some("[") => ("Rhai has no slices.", SLICE_HINT),
        Some("{") if enclosing == at.checked_sub(2) && tokens.previous(at) != "else" => {
            ("These braces make a block, not a map.", MAP_HINT)
        }
        _ if begins_block && !is_in_parameters => {
            ("A block doesn’t begin with a colon.", "Put it in braces: if condition { … }.")
        }
        _ => ("Only a map has colons.", "Leave out types and the names of arguments."),
    })
}
