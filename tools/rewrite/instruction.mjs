// @ts-check
// Splits the code of a WebAssembly function into instructions.

import { leb128 } from './bytes.mjs';

/** @import { Reader } from './bytes.mjs' */

/**
 * @typedef {object} Instruction
 * @property {number} opcode Its first byte.
 * @property {number | undefined} operand The index of a local or of a function, or the value of an `i32.const` that is not negative.
 * @property {string} text All its bytes, one character each, so that instructions can be compared.
 */

export const OP = {
  end: 0x0b,
  call: 0x10,
  localGet: 0x20,
  localSet: 0x21,
  localTee: 0x22,
  globalGet: 0x23,
  i32Const: 0x41,
  i32Sub: 0x6b,
  refFunc: 0xd2,
};

const WITH_INDEX = [OP.call, OP.localGet, OP.localSet, OP.localTee, OP.refFunc];
/** In the last byte of a signed number. */
const SIGN_BIT = 0x40;

/** @param {number[]} bytes @returns {Instruction} */
export const plainInstruction = (...bytes) => ({
  opcode: bytes[0] ?? 0,
  operand: undefined,
  text: String.fromCharCode(...bytes),
});

/** An instruction that names a local or a function. @param {number} opcode @param {number} index @returns {Instruction} */
export const indexInstruction = (opcode, index) => ({ ...plainInstruction(opcode, ...leb128(index)), operand: index });

/** @param {Reader} reader @returns {Instruction} */
export function readInstruction(reader) {
  const start = reader.position;
  const opcode = reader.byte();
  const operand = WITH_INDEX.includes(opcode) || opcode === OP.i32Const ? reader.number() : undefined;
  if (operand === undefined) skipImmediates(reader, opcode);
  const isNegative = opcode === OP.i32Const && ((reader.bytes[reader.position - 1] ?? 0) & SIGN_BIT) !== 0;
  const text = reader.bytes.toString('latin1', start, reader.position);
  return { opcode, operand: isNegative ? undefined : operand, text };
}

/** Knows the instructions of the features that tools/finish_modules.mjs enables. @param {Reader} reader @param {number} opcode */
function skipImmediates(reader, opcode) {
  const subcode = opcode === 0xfc || opcode === 0xfd ? reader.number() : 0;
  // A branch table has a list of labels before its default label, and a typed `select` has a list of types.
  if (opcode === 0x0e || opcode === 0x1c) reader.list(() => reader.number());
  const code = subcode + opcode * 0x1000;
  const row = IMMEDIATES.find(({ from, to }) => code >= from && code <= to);
  for (let n = 0; n < (row?.numbers ?? 0); n++) reader.number();
  reader.take(row?.bytes ?? 0);
}

/** What follows an opcode: numbers of variable length, then single bytes. The last three digits are the subcode. */
const IMMEDIATES = [
  { from: 0x02_000, to: 0x04_000, numbers: 1 }, // block, loop, if
  { from: 0x0c_000, to: 0x0e_000, numbers: 1 }, // branches
  { from: 0x11_000, to: 0x11_000, numbers: 2 }, // call_indirect
  { from: 0x23_000, to: 0x26_000, numbers: 1 }, // globals, table.get, table.set
  { from: 0x28_000, to: 0x3e_000, numbers: 2 }, // loads and stores
  { from: 0x3f_000, to: 0x42_000, numbers: 1 }, // memory.size, memory.grow, i64.const
  { from: 0x43_000, to: 0x43_000, bytes: 4 }, // f32.const
  { from: 0x44_000, to: 0x44_000, bytes: 8 }, // f64.const
  { from: 0xd0_000, to: 0xd0_000, numbers: 1 }, // ref.null
  ...[0xfc_008, 0xfc_00a, 0xfc_00c, 0xfc_00e].map((code) => ({ from: code, to: code, numbers: 2, bytes: 0 })), // init, copy
  { from: 0xfc_009, to: 0xfc_011, numbers: 1 }, // the other bulk operations
  { from: 0xfd_000, to: 0xfd_00b, numbers: 2 }, // vector loads and stores
  { from: 0xfd_00c, to: 0xfd_00d, bytes: 16 }, // v128.const, shuffle
  { from: 0xfd_015, to: 0xfd_022, bytes: 1 }, // extracting and replacing a lane
  { from: 0xfd_054, to: 0xfd_05b, numbers: 2, bytes: 1 }, // loads and stores of a lane
  { from: 0xfd_05c, to: 0xfd_05d, numbers: 2 }, // loads that fill with zeros
];
