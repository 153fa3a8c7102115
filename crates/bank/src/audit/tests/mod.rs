//! Tests of the audit with real signed blocks.

mod files;
mod findings;
mod fixture;
mod pairs;
mod receipts;
