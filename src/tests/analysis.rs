//! Tests of sentences, measures and theory.

mod measures;
mod sentences;
mod theory;
