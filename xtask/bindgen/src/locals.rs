//! Numbers each function's local variables by how often they are used, which makes the compressed
//! module about 1% smaller: the same few numbers then recur in every function.

use std::cmp::Reverse;
use std::convert::Infallible;
use wasm_encoder::reencode::{Error, Reencode};
use wasm_encoder::{CodeSection, Function, Instruction, Module};
use wasmparser::{FunctionBody, Operator, Parser, Payload};

/// Returns the same module, with the locals of each function renumbered.
pub fn sort_locals(wasm: &[u8]) -> Result<Vec<u8>, Error> {
    // A function's parameters are its first locals, and cannot move.
    let (mut counts_by_type, mut parameter_counts) = (Vec::new(), Vec::new());
    for payload in Parser::new(0).parse_all(wasm) {
        match payload? {
            Payload::TypeSection(types) => {
                for function_type in types.into_iter_err_on_gc_types() {
                    counts_by_type.push(function_type?.params().len());
                }
            }
            Payload::FunctionSection(types) => {
                for type_index in types {
                    parameter_counts.push(counts_by_type[type_index? as usize]);
                }
            }
            _ => {}
        }
    }
    let mut module = Module::new();
    Renumbering { parameter_counts }.parse_core_module(&mut module, Parser::new(0), wasm)?;
    Ok(module.finish())
}

struct Renumbering {
    /// The number of parameters of each of the module's own functions.
    parameter_counts: Vec<usize>,
}

impl Reencode for Renumbering {
    type Error = Infallible;

    fn parse_function_body(
        &mut self,
        code: &mut CodeSection,
        body: FunctionBody<'_>,
    ) -> Result<(), Error> {
        let mut declarations = Vec::new();
        for declaration in body.get_locals_reader()? {
            let (count, value_type) = declaration?;
            declarations.push((count, self.val_type(value_type)?));
        }
        let parameters = self.parameter_counts[code.len() as usize];
        let counts = declarations.iter().map(|(count, _)| *count as usize);
        let new_indexes = new_indexes(&body, parameters, &counts.collect::<Vec<_>>())?;

        let mut function = Function::new(declarations);
        for operator in body.get_operators_reader()? {
            let mut instruction = self.instruction(operator?)?;
            if let Instruction::LocalGet(index)
            | Instruction::LocalSet(index)
            | Instruction::LocalTee(index) = &mut instruction
            {
                *index = new_indexes[*index as usize];
            }
            function.instruction(&instruction);
        }
        code.function(&function);
        Ok(())
    }
}

/// Returns the new index of every local, by its former index. `groups` are the sizes of the
/// declarations, each of which has one type. A local moves only within its group.
fn new_indexes(
    body: &FunctionBody<'_>,
    parameters: usize,
    groups: &[usize],
) -> Result<Vec<u32>, Error> {
    let mut uses = vec![0_u32; parameters + groups.iter().sum::<usize>()];
    for operator in body.get_operators_reader()? {
        if let Operator::LocalGet { local_index }
        | Operator::LocalSet { local_index }
        | Operator::LocalTee { local_index } = operator?
        {
            uses[local_index as usize] += 1;
        }
    }

    let mut order: Vec<usize> = (0..uses.len()).collect();
    let mut start = parameters;
    for size in groups {
        order[start..start + size].sort_by_key(|former| Reverse(uses[*former]));
        start += size;
    }
    let mut new_indexes = vec![0; order.len()];
    for (new_index, former) in (0..).zip(order) {
        new_indexes[former] = new_index;
    }
    Ok(new_indexes)
}
