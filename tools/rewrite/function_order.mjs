// @ts-check
// Reorders the functions of a WebAssembly module, so that each follows those that it resembles.
//
// xz replaces repeated bytes by their distance and length, and a short distance takes fewer bits. The order is greedy: next
// comes the function that shares the most fragments (short sequences of instructions) with the last few.

import { encodeList, leb128, Reader, withLength } from './bytes.mjs';
import { indexInstruction, OP } from './instruction.mjs';
import { FUNCTION_KIND, SECTION } from './module.mjs';

/** @import { Module, WasmFunction } from './module.mjs' */

// These three were tuned by the size of the packed engine.
/** Instructions in a fragment. */
const FRAGMENT_LENGTH = 3;
/** A fragment that more functions have is nearby in any order, and counting it would take most of the time. */
const MAX_FUNCTIONS_PER_FRAGMENT = 1000;
/** A function counts this much less with each one that is placed after it. */
const DECAY = 0.75;

/** @param {Module} module */
export function orderBySimilarity(module) {
  const { functions, importCount } = module;
  const order = similarityOrder(functions);
  const newIndexes = new Map(order.map(({ index }, place) => [importCount + index, importCount + place]));
  module.functions = order.map(({ func }) => func);
  renumberFunctions(module, (index) => newIndexes.get(index) ?? index);
}

/** @param {WasmFunction[]} functions */
function similarityOrder(functions) {
  const remaining = functions.map((func, index) => {
    const fragments = fragmentsOf(func);
    return { func, index, fragments, rootOfSize: Math.sqrt(fragments.size), score: 0 };
  });
  /** The functions that have each fragment. @type {Map<string, typeof remaining>} */
  const owners = new Map();
  for (const candidate of remaining) {
    for (const fragment of candidate.fragments) {
      if (!owners.has(fragment)) owners.set(fragment, []);
      owners.get(fragment)?.push(candidate);
    }
  }

  const order = [];
  while (remaining.length > 0) {
    const next = remaining.reduce((best, candidate) => (candidate.score > best.score ? candidate : best));
    order.push(next);
    remaining.splice(remaining.indexOf(next), 1);
    for (const candidate of remaining) candidate.score *= DECAY;
    for (const fragment of next.fragments) {
      const others = owners.get(fragment) ?? [];
      if (others.length > MAX_FUNCTIONS_PER_FRAGMENT) continue;
      // A rare fragment counts more, and so does one that is a greater part of the other function.
      for (const other of others) other.score += 1 / Math.sqrt(others.length) / other.rootOfSize;
    }
  }
  return order;
}

/** @param {WasmFunction} func */
function fragmentsOf({ code }) {
  const texts = code.map(({ text }) => text);
  return new Set(texts.slice(FRAGMENT_LENGTH - 1).map((_, at) => texts.slice(at, at + FRAGMENT_LENGTH).join('')));
}

/** Changes every place that names a function. @param {Module} module @param {(index: number) => number} newIndex */
function renumberFunctions({ functions, sections }, newIndex) {
  for (const func of functions) {
    func.code = func.code.map((instruction) => {
      const { opcode, operand } = instruction;
      const namesFunction = operand !== undefined && (opcode === OP.call || opcode === OP.refFunc);
      return namesFunction ? indexInstruction(opcode, newIndex(operand)) : instruction;
    });
  }
  for (const section of sections) {
    const reader = new Reader(section.content);
    const nextIndex = () => leb128(newIndex(reader.number()));
    if (section.id === SECTION.start) section.content = Buffer.from(nextIndex());
    if (section.id === SECTION.export) section.content = encodeList(reader.list(() => copyExport(reader, nextIndex)));
    if (section.id === SECTION.element) section.content = encodeList(reader.list(() => copySegment(reader, nextIndex)));
  }
}

/** @param {Reader} reader @param {() => number[]} nextIndex Reads a function's index, and returns its new one. */
function copyExport(reader, nextIndex) {
  const name = withLength(reader.take(reader.number()));
  const kind = reader.byte();
  return [...name, kind, ...(kind === FUNCTION_KIND ? nextIndex() : leb128(reader.number()))];
}

/**
 * An element segment fills the table for indirect calls. The linker writes one form of it: 0, `i32.const` with the first slot,
 * `end`, and the functions.
 * @param {Reader} reader @param {() => number[]} nextIndex
 */
function copySegment(reader, nextIndex) {
  const start = reader.position;
  const [form, opcode, , end] = [reader.number(), reader.byte(), reader.number(), reader.byte()];
  if (form !== 0 || opcode !== OP.i32Const || end !== OP.end)
    throw new Error('An element segment has an unknown form.');
  return [...reader.bytes.subarray(start, reader.position), ...encodeList(reader.list(nextIndex))];
}
