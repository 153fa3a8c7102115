//! Tests of the audit with real signed blocks.

mod findings;
mod fixture;
mod pairs;
mod receipts;
