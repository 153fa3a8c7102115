//! Puts similar functions next to each other, which makes the compressed module about 4% smaller,
//! and more with gzip, which looks back only 32 KB.
//!
//! wasm-bindgen orders functions by size. Here the next function is the one that shares most of its
//! *phrases*, the pairs of instructions, with those just before it. The copies of a generic
//! function thus become neighbours, and so do the indexes by which they are called.

use std::collections::BTreeMap;
use std::convert::Infallible;
use wasm_encoder::reencode::{Error, Reencode};
use wasm_encoder::{CodeSection, FunctionSection, Module};
use wasmparser::{
    CodeSectionReader, FunctionBody, FunctionSectionReader, Parser, Payload, TypeRef,
};

const PHRASE_LENGTH: usize = 2;

/// The score for one phrase that a function shares with the last one placed.
const PHRASE_SCORE: u64 = 1 << 20;

/// Returns the same module, with its functions sorted and renumbered.
pub fn sort_functions(wasm: &[u8]) -> Result<Vec<u8>, Error> {
    let mut imported = 0;
    let mut numbers = BTreeMap::new();
    let mut functions = Vec::new();
    for payload in Parser::new(0).parse_all(wasm) {
        match payload? {
            Payload::ImportSection(imports) => {
                for import in imports.into_imports() {
                    imported += u32::from(matches!(import?.ty, TypeRef::Func(_)));
                }
            }
            Payload::CodeSectionEntry(body) => functions.push(phrases(wasm, &body, &mut numbers)?),
            _ => {}
        }
    }
    let order = by_similarity(&functions, numbers.len());

    // Imported functions have the first indexes, and keep them.
    let mut new_indexes: Vec<u32> = (0..).take(imported as usize + order.len()).collect();
    for (new_index, position) in (imported..).zip(&order) {
        new_indexes[imported as usize + position] = new_index;
    }

    let mut module = Module::new();
    Renumbering { order, new_indexes }.parse_core_module(&mut module, Parser::new(0), wasm)?;
    Ok(module.finish())
}

/// Returns the distinct phrases of a function. `numbers` numbers the phrases of all functions.
fn phrases<'a>(
    wasm: &'a [u8],
    body: &FunctionBody<'_>,
    numbers: &mut BTreeMap<&'a [u8], usize>,
) -> Result<Vec<usize>, Error> {
    let mut operators = body.get_operators_reader()?;
    let mut offsets = vec![operators.original_position()];
    while !operators.eof() {
        operators.read()?;
        offsets.push(operators.original_position());
    }
    let mut phrases = Vec::new();
    for offsets in offsets.windows(PHRASE_LENGTH + 1) {
        let next_number = numbers.len();
        let phrase = &wasm[offsets[0]..offsets[PHRASE_LENGTH]];
        phrases.push(*numbers.entry(phrase).or_insert(next_number));
    }
    phrases.sort_unstable();
    phrases.dedup();
    Ok(phrases)
}

/// Returns the positions of the functions, each followed by the most similar one that is left.
fn by_similarity(functions: &[Vec<usize>], phrase_count: usize) -> Vec<usize> {
    let mut users = vec![Vec::new(); phrase_count];
    for (position, phrases) in functions.iter().enumerate() {
        phrases.iter().for_each(|phrase| users[*phrase].push(position));
    }

    let mut order = Vec::new();
    let mut left: Vec<usize> = (0..functions.len()).collect();
    let mut scores = vec![0; functions.len()];
    let mut next = 0;
    while !left.is_empty() {
        let last = left.remove(next);
        order.push(last);

        // Compression refers to earlier functions too, so their phrases still count, by half each
        // time.
        scores.iter_mut().for_each(|score| *score /= 2);
        for user in functions[last].iter().flat_map(|phrase| &users[*phrase]) {
            scores[*user] += PHRASE_SCORE;
        }
        // A long function shares many phrases by chance.
        let similarity = |other: usize| {
            scores[other] / (functions[last].len() + functions[other].len()).max(1) as u64
        };
        next =
            (0..left.len()).rev().max_by_key(|place| similarity(left[*place])).unwrap_or_default();
    }
    order
}

struct Renumbering {
    /// The former positions of the module's own functions, in their new order.
    order: Vec<usize>,
    /// The new index of every function, by its former index.
    new_indexes: Vec<u32>,
}

impl Reencode for Renumbering {
    type Error = Infallible;

    fn function_index(&mut self, former: u32) -> Result<u32, Error> {
        Ok(self.new_indexes[former as usize])
    }

    fn parse_function_section(
        &mut self,
        functions: &mut FunctionSection,
        section: FunctionSectionReader<'_>,
    ) -> Result<(), Error> {
        let types: Vec<u32> = section.into_iter().collect::<Result<_, _>>()?;
        for position in &self.order {
            functions.function(types[*position]);
        }
        Ok(())
    }

    fn parse_code_section(
        &mut self,
        code: &mut CodeSection,
        section: CodeSectionReader<'_>,
    ) -> Result<(), Error> {
        let bodies: Vec<FunctionBody<'_>> = section.into_iter().collect::<Result<_, _>>()?;
        for position in self.order.clone() {
            self.parse_function_body(code, bodies[position].clone())?;
        }
        Ok(())
    }
}
