//! Puts similar functions next to each other, which makes the compressed module about 3% smaller.
//!
//! wasm-bindgen orders functions by size. Sorted by their instructions, the copies of a generic
//! function are neighbours, and so are the indexes by which they are called.

use std::convert::Infallible;
use wasm_encoder::reencode::{Error, Reencode};
use wasm_encoder::{CodeSection, FunctionSection, Module};
use wasmparser::{
    CodeSectionReader, FunctionBody, FunctionSectionReader, Operator, Parser, Payload, TypeRef,
};

/// Returns the same module, with its functions sorted and renumbered.
pub fn sort_functions(wasm: &[u8]) -> Result<Vec<u8>, Error> {
    let (mut imported, mut keys) = (0, Vec::new());
    for payload in Parser::new(0).parse_all(wasm) {
        match payload? {
            Payload::ImportSection(imports) => {
                for import in imports.into_imports() {
                    imported += u32::from(matches!(import?.ty, TypeRef::Func(_)));
                }
            }
            Payload::CodeSectionEntry(body) => keys.push(without_calls(wasm, &body)?),
            _ => {}
        }
    }
    let mut order: Vec<usize> = (0..keys.len()).collect();
    order.sort_by_key(|position| &keys[*position]);

    // Imported functions have the first indexes, and keep them.
    let mut new_indexes: Vec<u32> = (0..).take(imported as usize + order.len()).collect();
    for (new_index, position) in (imported..).zip(&order) {
        new_indexes[imported as usize + position] = new_index;
    }

    let mut module = Module::new();
    Renumbering { order, new_indexes }.parse_core_module(&mut module, Parser::new(0), wasm)?;
    Ok(module.finish())
}

/// Returns the bytes of a function without its calls, in which two copies differ most.
fn without_calls(wasm: &[u8], body: &FunctionBody<'_>) -> Result<Vec<u8>, Error> {
    let mut operators = body.get_operators_reader()?;
    let mut bytes = wasm[body.range().start..operators.original_position()].to_vec();
    while !operators.eof() {
        let (operator, start) = operators.read_with_offset()?;
        let is_call = matches!(operator, Operator::Call { .. });
        let end = if is_call { start + 1 } else { operators.original_position() };
        bytes.extend(&wasm[start..end]);
    }
    Ok(bytes)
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
