// @ts-check
// Replaces each `memory.copy` of a small, constant length by a call of a function that copies that length.
//
// Rust copies structs all the time. Written out in place as loads and stores, each copy has several offsets of its own, which
// compress badly; so tools/engine_profile.mjs has the compiler use `memory.copy`. But that instruction calls into the browser,
// which is slow for a few bytes. One function for each length is as small as the instruction, and as fast as the copy in place.

import { leb128 } from './bytes.mjs';
import { indexInstruction, OP, plainInstruction } from './instruction.mjs';
import { I32 } from './module.mjs';

/** @import { Module } from './module.mjs' */

/** In bytes. Longer copies are rare, and gain no measurable time. */
const MAX_LENGTH = 128;
const MEMORY_COPY = plainInstruction(0xfc, 0x0a, 0, 0).text;
/** The opcodes that load and store `width` bytes, the widest first. */
const ACCESSES = [
  { width: 16, load: [0xfd, 0x00], store: [0xfd, 0x0b] },
  { width: 8, load: [0x29], store: [0x37] },
  { width: 4, load: [0x28], store: [0x36] },
  { width: 2, load: [0x2f], store: [0x3b] },
  { width: 1, load: [0x2d], store: [0x3a] },
];
const UNALIGNED = 0;
/** The parameters of a copy function, which are the operands of `memory.copy` without the length. */
const [DESTINATION, SOURCE] = [0, 1];

/** @param {Module} module */
export function shareSmallCopies({ functions, types, importCount }) {
  const type = types.findIndex(({ parameters, results }) => `${parameters}` === `${[I32, I32]}` && !results.length);
  if (type === -1) throw new Error('The module has no function type with two addresses and no result.');
  const firstIndex = importCount + functions.length;
  /** The length that each new function copies. @type {number[]} */
  const lengths = [];
  for (const func of functions) {
    const code = [];
    for (const instruction of func.code) {
      const previous = code.at(-1);
      const length =
        instruction.text === MEMORY_COPY && previous?.opcode === OP.i32Const ? previous.operand : undefined;
      if (length === undefined || length === 0 || length > MAX_LENGTH) {
        code.push(instruction);
        continue;
      }
      if (!lengths.includes(length)) lengths.push(length);
      code[code.length - 1] = indexInstruction(OP.call, firstIndex + lengths.indexOf(length));
    }
    func.code = code;
  }
  functions.push(...lengths.map((length) => ({ type, locals: [], code: copyCode(length) })));
}

/** All loads come before the first store, because source and destination may overlap. @param {number} length */
function copyCode(length) {
  const access = ACCESSES.find(({ width }) => width <= length);
  if (access === undefined) throw new Error(`No instruction copies ${length} bytes.`);
  const { width, load, store } = access;
  // The last piece ends with the last byte, so it may repeat a part of the one before.
  const offsets = Array.from({ length: Math.ceil(length / width) }, (_, n) => Math.min(n * width, length - width));
  const loads = offsets.flatMap((offset) => [
    indexInstruction(OP.localGet, DESTINATION),
    indexInstruction(OP.localGet, SOURCE),
    plainInstruction(...load, UNALIGNED, ...leb128(offset)),
  ]);
  // Each load has left an address and a value on the stack, so the stores take them in reverse order.
  const stores = offsets.toReversed().map((offset) => plainInstruction(...store, UNALIGNED, ...leb128(offset)));
  return [...loads, ...stores, plainInstruction(OP.end)];
}
