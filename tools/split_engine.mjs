// @ts-check
// Splits the optimised engine in two, so that a page can start before all of it has arrived.
//
// The core has the memory, the tables, the data and every function that a plain cluster needs. Each deferred function that
// it refers to becomes an import from `deferred`. The deferred module has only code: it imports the core's memory, tables,
// globals and functions. web/src/engine/deferred.ts links the two.
//
// Binaryen's wasm-split does a similar job, but its npm package does not include that program.

import { createHash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import binaryen from 'binaryen';
import { deferredModules } from './deferred_modules.mjs';

const deferredPath = new RegExp(`(${deferredModules.join('|')})[a-z_]*::`);
/** Any story may need the parser. */
const corePath = /^scenario::language::/;

/** @param {string} name a function's name as Binaryen escapes it, such as `<a::B\20as\20c::D>::f` */
function isDeferred(name) {
  // Only the leading path counts: `drop_in_place<Option<raft::Node>>` also runs for `None`.
  const path = name.match(/^<?([\w:]*)/)?.[1] ?? '';
  return deferredPath.test(path) && !corePath.test(path);
}

/**
 * @param {Uint8Array} bytes a module with function names
 * @returns {{ whole: Uint8Array, core: Uint8Array, deferred: Uint8Array }} modules without them
 */
function split(bytes) {
  // The writer optimises the use of the stack only at these levels.
  binaryen.setOptimizeLevel(3);
  binaryen.setDebugInfo(false);
  const core = read(bytes);
  const whole = core.emitBinary();
  const deferred = read(bytes);
  // First, because Binaryen empties the functions of an unexported table that the core itself never calls.
  shareState(core, deferred, createHash('sha256').update(whole).digest('hex').slice(0, 8));
  const entries = importFunctions(core, 'deferred', isDeferred);
  const inCore = new Set(definedFunctions(core).map(({ name }) => name));

  for (const { name } of exportsOf(deferred)) deferred.removeExport(name);
  for (const { name, base } of entries) deferred.addFunctionExport(name, base);
  for (const { name, base } of importFunctions(deferred, 'core', (name) => inCore.has(name)))
    core.addFunctionExport(name, base);
  return { whole, core: core.emitBinary(), deferred: deferred.emitBinary() };
}

/** @param {Uint8Array} bytes */
function read(bytes) {
  const { BulkMemory, BulkMemoryOpt, NontrappingFPToInt, SignExt, MutableGlobals, ReferenceTypes, Multivalue } =
    binaryen.Features;
  const features = BulkMemory | BulkMemoryOpt | NontrappingFPToInt | SignExt | MutableGlobals | ReferenceTypes;
  const module = binaryen.readBinary(bytes);
  module.setFeatures(features | Multivalue);
  return module;
}

/** @template T @param {number} length @param {(index: number) => T} item */
const list = (length, item) => Array.from({ length }, (_, index) => item(index));

/** @param {binaryen.Module} module */
const functionsOf = (module) =>
  list(module.getNumFunctions(), (index) => binaryen.getFunctionInfo(module.getFunctionByIndex(index)));

/** @param {binaryen.Module} module */
const definedFunctions = (module) => functionsOf(module).filter((info) => !info.module);

/** @param {binaryen.Module} module */
const exportsOf = (module) =>
  list(module.getNumExports(), (index) => binaryen.getExportInfo(module.getExportByIndex(index)));

/**
 * Replaces functions by imports, drops what is then unreachable, and returns the imports that are left.
 * @param {binaryen.Module} module @param {string} from @param {(name: string) => boolean} isImported
 */
function importFunctions(module, from, isImported) {
  for (const { name, params, results } of definedFunctions(module).filter(({ name }) => isImported(name))) {
    module.removeFunction(name);
    module.addFunctionImport(name, from, name, params, results);
  }
  module.runPasses(['remove-unused-module-elements']);
  const left = functionsOf(module).filter((info) => info.module === from);
  return left.map(({ name, params, results }, index) => {
    module.addFunctionImport(name, from, `${index}`, params, results);
    return { name, base: `${index}` };
  });
}

/**
 * Makes `deferred` use the core's memory, tables and globals, without initialising them again.
 * @param {binaryen.Module} core @param {binaryen.Module} deferred
 * @param {string} build part of the memory's name, so that a cached half of another build fails to link
 */
function shareState(core, deferred, build) {
  deferred.runPasses(['remove-memory-init']);
  while (deferred.getNumElementSegments() > 0)
    deferred.removeElementSegment(binaryen.getElementSegmentInfo(deferred.getElementSegmentByIndex(0)).name);
  for (const { value } of exportsOf(core).filter(({ kind }) => kind === binaryen.ExternalMemory)) {
    core.addMemoryExport(value, `memory ${build}`);
    deferred.addMemoryImport(value, 'core', `memory ${build}`);
  }
  for (const { name } of list(core.getNumTables(), (index) => binaryen.getTableInfo(core.getTableByIndex(index)))) {
    core.addTableExport(name, `table ${name}`);
    deferred.addTableImport(name, 'core', `table ${name}`);
  }
  const globals = list(core.getNumGlobals(), (index) => binaryen.getGlobalInfo(core.getGlobalByIndex(index)));
  for (const { name, type, mutable } of globals) {
    core.addGlobalExport(name, `global ${name}`);
    deferred.removeGlobal(name);
    deferred.addGlobalImport(name, 'core', `global ${name}`, type, mutable);
  }
}

const { whole, core, deferred } = split(readFileSync('web/engine/engine_bg.wasm'));
writeFileSync('web/engine/engine_bg.wasm', whole);
writeFileSync('web/engine/engine_core.wasm', core);
writeFileSync('web/engine/engine_deferred.wasm', deferred);
