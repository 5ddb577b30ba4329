//! The integration tests of this crate as one program, so that the linker runs once and not for each file.

mod answers;
mod arguments;
mod commands;
mod control_characters;
#[cfg(unix)]
mod restart_script;
