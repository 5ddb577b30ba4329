// @ts-check
// Splits the optimised engine, so that a page can start before all of it has arrived.
//
// The core has the memory, the tables, the data and every function that a plain cluster needs. A deferred part has only code,
// and imports the core's state. A call to another part's function becomes an import from that part. web/src/engine/deferred.ts
// links them.
//
// Binaryen's wasm-split does a similar job, but its npm package does not include that program.

import { createHash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import binaryen from 'binaryen';
import { deferredParts, partOf } from './deferred_modules.mjs';

/**
 * @param {Uint8Array} bytes a module with function names
 * @returns {Record<string, Uint8Array>} the whole module, the core and each deferred part, without function names
 */
function split(bytes) {
  // The writer optimises the use of the stack only at these levels.
  binaryen.setOptimizeLevel(3);
  binaryen.setDebugInfo(false);
  const core = read(bytes);
  const whole = core.emitBinary();
  const shortNames = new Map(functionsOf(core).map(({ name }, index) => [name, index.toString(36)]));
  const parts = new Map(deferredParts.map((part) => [part, read(bytes)]));
  // First, because Binaryen empties the functions of an unexported table that the core itself never calls.
  shareState(core, [...parts.values()], createHash('sha256').update(whole).digest('hex').slice(0, 8));
  const imported = importFunctions(core, 'core', partOf, shortNames);
  const inCore = new Set(definedFunctions(core).map(({ name }) => name));

  for (const [part, module] of parts) {
    // What the other parts call is not known yet, so all of this part's own functions are exported for now.
    for (const { name } of exportsOf(module)) module.removeExport(name);
    for (const { name } of definedFunctions(module)) if (partOf(name) === part) module.addFunctionExport(name, name);
    // A helper that the core has dropped is copied into each part that calls it.
    const homeOf = (/** @type {string} */ name) => (partOf(name) === 'core' && !inCore.has(name) ? part : partOf(name));
    imported.push(...importFunctions(module, part, homeOf, shortNames));
    for (const { name } of exportsOf(module)) module.removeExport(name);
  }
  parts.set('core', core);
  for (const name of new Set(imported)) parts.get(partOf(name))?.addFunctionExport(name, shortNames.get(name) ?? name);
  for (const module of parts.values()) module.runPasses(['duplicate-function-elimination']);
  return { whole, ...Object.fromEntries([...parts].map(([part, module]) => [part, module.emitBinary()])) };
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
 * Replaces the functions of other parts by imports, drops what is then unreachable, and returns the imports that are left.
 * @param {binaryen.Module} module @param {string} part @param {(name: string) => string} homeOf
 * @param {Map<string, string>} shortNames
 */
function importFunctions(module, part, homeOf, shortNames) {
  const foreign = definedFunctions(module).filter(({ name }) => homeOf(name) !== part);
  for (const { name, params, results } of foreign) {
    module.removeFunction(name);
    module.addFunctionImport(name, homeOf(name), shortNames.get(name) ?? name, params, results);
  }
  module.runPasses(['remove-unused-module-elements']);
  return foreign.map(({ name }) => name).filter((name) => module.getFunction(name));
}

/**
 * Makes the deferred parts use the core's memory, tables and globals, without initialising them again.
 * @param {binaryen.Module} core @param {binaryen.Module[]} parts
 * @param {string} build part of the memory's name, so that a cached part of another build fails to link
 */
function shareState(core, parts, build) {
  for (const part of parts) {
    part.runPasses(['remove-memory-init']);
    while (part.getNumElementSegments() > 0)
      part.removeElementSegment(binaryen.getElementSegmentInfo(part.getElementSegmentByIndex(0)).name);
  }
  for (const { value } of exportsOf(core).filter(({ kind }) => kind === binaryen.ExternalMemory)) {
    core.addMemoryExport(value, `memory ${build}`);
    for (const part of parts) part.addMemoryImport(value, 'core', `memory ${build}`);
  }
  for (const { name } of list(core.getNumTables(), (index) => binaryen.getTableInfo(core.getTableByIndex(index)))) {
    core.addTableExport(name, `table ${name}`);
    for (const part of parts) part.addTableImport(name, 'core', `table ${name}`);
  }
  const globals = list(core.getNumGlobals(), (index) => binaryen.getGlobalInfo(core.getGlobalByIndex(index)));
  for (const { name, type, mutable } of globals) {
    core.addGlobalExport(name, `global ${name}`);
    for (const part of parts) {
      part.removeGlobal(name);
      part.addGlobalImport(name, 'core', `global ${name}`, type, mutable);
    }
  }
}

for (const [part, bytes] of Object.entries(split(readFileSync('web/engine/engine_bg.wasm'))))
  writeFileSync(`web/engine/engine_${part === 'whole' ? 'bg' : part}.wasm`, bytes);
