// @ts-check
// Imported by whatever calls the engine in a hot loop. Node 20 can abort with "unreachable code" in V8's deoptimiser when it has
// inlined a call into WebAssembly.

import { setFlagsFromString } from 'node:v8';

if (process.versions.node.startsWith('20.')) setFlagsFromString('--no-turbo-inline-js-wasm-calls');
