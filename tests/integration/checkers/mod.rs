//! The judges over whole runs: they keep silent over honest ones, and speak up over altered ones.

mod altered;
mod honest;
mod run;
