//! Tests of lessons on a projector, driven by the key that goes on.
