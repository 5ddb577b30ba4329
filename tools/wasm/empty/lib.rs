//! Stands in for dependencies that are never called. See `[patch]` in ../Cargo.toml.
