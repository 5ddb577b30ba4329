#!/bin/sh
# The compiler of tools/rust.mjs. Test code is not optimised: that takes longer than running it. The libraries that it
# calls are. Cargo's profiles cannot tell the two apart, because they belong to one package.
case " $* " in
*" --test "*) exec clippy-driver "$@" -Copt-level=0 ;;
*) exec clippy-driver "$@" ;;
esac
