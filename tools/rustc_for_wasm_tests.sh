#!/bin/sh
# Cargo calls this in place of the compiler in tools/wasm_pack.mjs. The arguments are the compiler and its command line.

case " $* " in
# Nothing reads Cargo's report of these tests, so a warning has to fail the build. Optimising at link time would take
# longer than the tests save by it.
*" --test "*) exec clippy-driver "$@" -Dwarnings -Copt-level=0 ;;
*) exec "$@" ;;
esac
