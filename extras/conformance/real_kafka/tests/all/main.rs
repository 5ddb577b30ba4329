//! The integration tests of this crate as one program, so that the linker runs once and not for each file.

mod expectations;
mod processes;
mod rejections;
