//! Tests the checkers on whole runs: they accept correct runs and report altered ones.

mod altered;
mod honest;
mod run;
