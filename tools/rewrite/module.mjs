// @ts-check
// Reads the functions of a WebAssembly module, lets the other files of this folder change them, and writes the module again.
// The format is that of https://webassembly.github.io/spec/core/binary/.

import { encodeList, leb128, Reader, withLength } from './bytes.mjs';
import { readInstruction } from './instruction.mjs';

/** @import { Instruction } from './instruction.mjs' */

/**
 * @typedef {object} WasmFunction
 * @property {number} type An index into the module's types.
 * @property {number[]} locals The type of each local that is not a parameter.
 * @property {Instruction[]} code
 */

/**
 * @typedef {object} Module
 * @property {{ id: number, content: Buffer }[]} sections Those with the functions' types and code are replaced from `functions`.
 * @property {{ parameters: number[], results: number[] }[]} types
 * @property {number} importCount The imported functions have the first indexes, and `functions` follow.
 * @property {WasmFunction[]} functions
 */

export const SECTION = { type: 1, import: 2, function: 3, export: 7, start: 8, element: 9, code: 10 };
export const I32 = 0x7f;
/** The kind of an import or export. */
export const FUNCTION_KIND = 0;
const HEADER_LENGTH = 8;

/** @param {Buffer} bytes @param {((module: Module) => void)[]} rewrites Each changes the module in place. */
export function rewritten(bytes, rewrites) {
  const module = readModule(bytes);
  for (const rewrite of rewrites) rewrite(module);
  const result = Buffer.concat([bytes.subarray(0, HEADER_LENGTH), ...encodeSections(module)]);
  if (!WebAssembly.validate(result)) throw new Error('The rewritten WebAssembly module is not valid.');
  return result;
}

/** @param {Buffer} bytes @returns {Module} */
function readModule(bytes) {
  /** @type {Module['sections']} */
  const sections = [];
  const reader = new Reader(bytes.subarray(HEADER_LENGTH));
  while (!reader.isAtEnd) sections.push({ id: reader.byte(), content: reader.take(reader.number()) });

  /** @template T @param {number} id @param {(section: Reader, index: number) => T} readItem */
  const itemsOf = (id, readItem) => {
    const content = sections.find((section) => section.id === id)?.content;
    const section = content && new Reader(content);
    return section?.list((index) => readItem(section, index)) ?? [];
  };
  const typeIndexes = itemsOf(SECTION.function, (section) => section.number());
  return {
    sections,
    types: itemsOf(SECTION.type, readType),
    importCount: itemsOf(SECTION.import, skipImport).length,
    functions: itemsOf(SECTION.code, (section, n) => readFunction(section.take(section.number()), typeIndexes[n] ?? 0)),
  };
}

/** @param {Reader} reader */
function readType(reader) {
  reader.byte();
  return { parameters: [...reader.take(reader.number())], results: [...reader.take(reader.number())] };
}

/** An import has a module's name, its own name, its kind and its type. @param {Reader} reader */
function skipImport(reader) {
  reader.take(reader.number());
  const name = reader.take(reader.number());
  if (reader.byte() !== FUNCTION_KIND) throw new Error(`The import ${name} is not a function, which is not supported.`);
  reader.number();
}

/** @param {Buffer} body @param {number} type @returns {WasmFunction} */
function readFunction(body, type) {
  const reader = new Reader(body);
  const locals = reader.list(() => Array(reader.number()).fill(reader.byte())).flat();
  const code = [];
  while (!reader.isAtEnd) code.push(readInstruction(reader));
  return { type, locals, code };
}

/** @param {Module} module */
function encodeSections({ sections, functions }) {
  const replaced = new Map([
    [SECTION.function, encodeList(functions.map(({ type }) => leb128(type)))],
    [SECTION.code, encodeList(functions.map(encodeFunction))],
  ]);
  return sections.flatMap(({ id, content }) => [Uint8Array.of(id), withLength(replaced.get(id) ?? content)]);
}

/** @param {WasmFunction} func */
function encodeFunction({ locals, code }) {
  /** @type {{ type: number, count: number }[]} */
  const runs = [];
  for (const type of locals) {
    const last = runs.at(-1);
    if (last?.type === type) last.count++;
    else runs.push({ type, count: 1 });
  }
  const declarations = encodeList(runs.map(({ type, count }) => [...leb128(count), type]));
  return withLength(Buffer.concat([declarations, Buffer.from(code.map(({ text }) => text).join(''), 'latin1')]));
}
