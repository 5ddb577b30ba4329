#!/bin/sh
# Cargo calls this in place of the compiler for the workspace's crates, in tools/rust.mjs. The arguments are the
# compiler and its command line. Clippy's driver is a compiler that also lints, but it is slower and makes slower code,
# so it sees each source file only once.

case " $* " in
# Test code is not optimised: that takes longer than running it. The libraries that it calls are. Cargo's profiles
# cannot tell the two apart, because they belong to one package.
*" --test "*) exec clippy-driver "$@" -Copt-level=0 ;;
*" --crate-type lib "*) ;;
*) exec clippy-driver "$@" ;;
esac

# A library is linted when it is compiled with its unit tests, unless its manifest leaves those out.
if grep -q '^test = false' "$CARGO_MANIFEST_DIR/Cargo.toml"; then exec clippy-driver "$@"; fi

case " $* " in
*" incremental="*) exec "$@" ;;
# With several units, shared code is optimised once in each, and all code again when they are joined.
*" opt-level=1 "*) exec "$@" -Ccodegen-units=1 ;;
*) exec "$@" ;;
esac
