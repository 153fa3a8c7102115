//! Decodes Go's `encoding/gob`, in which `labrpc`, the simulated network of MIT's Raft lab, sends
//! arguments and replies.
//!
//! A gob stream describes its own types, so it can be decoded here without the student's. Decoding
//! in Go would need those types, and since the lab of 2026 the process that runs the network does
//! not have them.

use std::collections::BTreeMap;
use std::rc::Rc;

const MAX_DEPTH: u8 = 32;
const MAX_FIELDS: usize = 256;

// The predefined type ids.
const BOOL: i64 = 1;
const INT: i64 = 2;
const UINT: i64 = 3;
const FLOAT: i64 = 4;
const BYTES: i64 = 5;
const STRING: i64 = 6;
const INTERFACE: i64 = 8;

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum Value<'a> {
    Nil,
    Bool(bool),
    Integer(i64),
    /// The bits of an `f64`.
    Float(u64),
    Text(&'a [u8]),
    Bytes(&'a [u8]),
    /// A slice, an array, or the sorted pairs of a map.
    List(Vec<Self>),
    Struct(Vec<Field<'a>>),
    Interface(Box<Self>),
}

pub(super) type Field<'a> = (&'a str, Value<'a>);

#[derive(Clone)]
enum Type<'a> {
    List(i64),
    Map(i64, i64),
    Struct(Rc<[(&'a str, i64)]>),
    /// A type that encodes itself, such as `time.Time`.
    Opaque,
}

struct Decoder<'a> {
    rest: &'a [u8],
    types: BTreeMap<i64, Type<'a>>,
}

/// Decodes the first value of a stream. Omitted fields get their zero values.
pub(super) fn decode(bytes: &[u8]) -> Option<Value<'_>> {
    let mut decoder = Decoder { rest: bytes, types: BTreeMap::new() };
    decoder.length()?;
    let id = decoder.type_id()?;
    decoder.outer_value(id, MAX_DEPTH)
}

impl<'a> Decoder<'a> {
    /// Reads any type definitions, and then the type of the value that follows.
    fn type_id(&mut self) -> Option<i64> {
        loop {
            let id = self.signed()?;
            if id >= 0 {
                return Some(id);
            }
            let definition = self.definition()?;
            self.types.insert(id.checked_neg()?, definition);
            self.length()?;
        }
    }

    /// Reads a `wireType`: a struct in which one field is set, for an array, a slice, a struct, a
    /// map or an opaque type.
    fn definition(&mut self) -> Option<Type<'a>> {
        // The field's number tells the kind: 1 is an array, 2 a slice, 3 a struct and 4 a map. Each
        // begins with a name and an id, followed by its fields or its elements' types.
        let kind = self.unsigned()?;
        let mut ids = [0; 2];
        let mut fields = Vec::new();
        self.each_field(|this, position| {
            match (kind, position) {
                (_, 0) => _ = this.name_and_id()?,
                (3, 1) => {
                    let count = this.length().filter(|count| *count <= MAX_FIELDS)?;
                    fields = (0..count).map(|_| this.name_and_id()).collect::<Option<_>>()?;
                }
                _ => *ids.get_mut(position - 1)? = this.signed()?,
            }
            Some(())
        })?;
        self.zero_byte()?;
        Some(match kind {
            1 | 2 => Type::List(ids[0]),
            3 => Type::Struct(fields.into()),
            4 => Type::Map(ids[0], ids[1]),
            _ => Type::Opaque,
        })
    }

    fn name_and_id(&mut self) -> Option<(&'a str, i64)> {
        let mut name = "";
        let mut id = 0;
        self.each_field(|this, position| {
            match position {
                0 => name = str::from_utf8(this.bytes()?).ok()?,
                _ => id = this.signed()?,
            }
            Some(())
        })?;
        Some((name, id))
    }

    /// Reads the value of a stream or an interface, where a zero byte precedes every value that is
    /// not a struct.
    fn outer_value(&mut self, id: i64, depth: u8) -> Option<Value<'a>> {
        if !matches!(self.types.get(&id), Some(Type::Struct(_))) {
            self.zero_byte()?;
        }
        self.value(id, depth)
    }

    fn value(&mut self, id: i64, depth: u8) -> Option<Value<'a>> {
        let depth = depth.checked_sub(1)?;
        Some(match id {
            BOOL => Value::Bool(self.unsigned()? != 0),
            INT => Value::Integer(self.signed()?),
            FLOAT => Value::Float(self.unsigned()?.swap_bytes()),
            UINT => Value::Integer(self.unsigned()?.cast_signed()),
            BYTES => Value::Bytes(self.bytes()?),
            STRING => Value::Text(self.bytes()?),
            INTERFACE => {
                // An interface begins with the name of its concrete type, which is empty for nil.
                if self.bytes()?.is_empty() {
                    return Some(Value::Nil);
                }
                let id = self.type_id()?;
                self.length()?;
                Value::Interface(Box::new(self.outer_value(id, depth)?))
            }
            _ => return self.composite(self.types.get(&id)?.clone(), depth),
        })
    }

    fn composite(&mut self, definition: Type<'a>, depth: u8) -> Option<Value<'a>> {
        Some(match definition {
            Type::Opaque => Value::Bytes(self.bytes()?),
            Type::List(id) => Value::List(
                (0..self.length()?).map(|_| self.value(id, depth)).collect::<Option<_>>()?,
            ),
            Type::Map(key, id) => {
                let mut pairs = Vec::new();
                for _ in 0..self.length()? {
                    pairs.push(Value::List(vec![self.value(key, depth)?, self.value(id, depth)?]));
                }
                pairs.sort();
                Value::List(pairs)
            }
            Type::Struct(types) => {
                let mut fields: Vec<_> =
                    types.iter().map(|(name, id)| (*name, self.zero_value(*id))).collect();
                self.each_field(|this, position| {
                    fields[position].1 = this.value(types.get(position)?.1, depth)?;
                    Some(())
                })?;
                Value::Struct(fields)
            }
        })
    }

    fn zero_value(&self, id: i64) -> Value<'a> {
        match id {
            BOOL => Value::Bool(false),
            FLOAT => Value::Float(0),
            INT | UINT => Value::Integer(0),
            BYTES => Value::Bytes(&[]),
            STRING => Value::Text(&[]),
            _ if matches!(self.types.get(&id), Some(Type::List(_))) => Value::List(Vec::new()),
            _ => Value::Nil,
        }
    }

    /// Calls `read` with the position of each field that a struct does not omit. A field begins
    /// with the distance from the previous one, and a distance of 0 ends the struct.
    fn each_field(&mut self, mut read: impl FnMut(&mut Self, usize) -> Option<()>) -> Option<()> {
        let mut next = 0_usize;
        while let delta @ 1.. = usize::try_from(self.unsigned()?).ok()? {
            next = next.checked_add(delta)?;
            read(self, next - 1)?;
        }
        Some(())
    }

    fn zero_byte(&mut self) -> Option<()> {
        (self.unsigned()? == 0).then_some(())
    }

    fn bytes(&mut self) -> Option<&'a [u8]> {
        let length = self.length()?;
        self.rest.split_off(..length)
    }

    fn length(&mut self) -> Option<usize> {
        usize::try_from(self.unsigned()?).ok().filter(|length| *length <= self.rest.len())
    }

    /// Reads a signed number. Its lowest bit says whether the other bits are complemented.
    fn signed(&mut self) -> Option<i64> {
        let bits = self.unsigned()?;
        Some((if bits & 1 == 0 { bits >> 1 } else { !(bits >> 1) }).cast_signed())
    }

    /// Reads a number: one byte below 128, or else the negated count of the big-endian bytes that
    /// follow.
    fn unsigned(&mut self) -> Option<u64> {
        match *self.rest.split_off_first()? {
            small @ ..0x80 => Some(small.into()),
            negated_length @ 0xf8.. => {
                let bytes = self.rest.split_off(..usize::from(negated_length.wrapping_neg()))?;
                Some(bytes.iter().fold(0, |number, byte| number << 8 | u64::from(*byte)))
            }
            _ => None,
        }
    }
}
