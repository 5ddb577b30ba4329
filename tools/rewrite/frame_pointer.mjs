// @ts-check
// Renumbers the locals of a WebAssembly module, so that the frame pointer has the same index in every function.
//
// A Rust function keeps its structs in a frame in memory, and reaches them through one local, the frame pointer. That local
// follows the parameters, so its index differs from function to function. With one index everywhere, equal code has equal
// bytes more often, and the module compresses better. Only indexes change; a function with few locals gains unused ones.

import { indexInstruction, OP } from './instruction.mjs';
import { I32 } from './module.mjs';

/** @import { Module, WasmFunction } from './module.mjs' */

/** Nearly all functions have fewer parameters. A higher index adds unused locals and gains little. */
const FRAME_POINTER = 10;

/** Subtracts the frame's size from the stack pointer, and keeps the result in a local. */
const PROLOGUE = [OP.globalGet, OP.i32Const, OP.i32Sub, OP.localTee];
const LOCAL_ACCESSES = [OP.localGet, OP.localSet, OP.localTee];

/** @param {Module} module */
export function fixFramePointers({ functions, types }) {
  for (const func of functions) renumberLocals(func, types[func.type]?.parameters.length ?? 0);
}

/** @param {WasmFunction} func @param {number} parameters */
function renumberLocals(func, parameters) {
  const { code } = func;
  const start = code.findIndex((_, at) => PROLOGUE.every((opcode, n) => code[at + n]?.opcode === opcode));
  const framePointer = start === -1 ? undefined : code[start + PROLOGUE.length - 1]?.operand;
  if (framePointer === undefined || framePointer < parameters || parameters > FRAME_POINTER) return;

  // Locals are declared in runs of one type. So only locals of type i32 come before the frame pointer, which is one too.
  const locals = func.locals.map((type, n) => ({ type, oldIndex: parameters + n }));
  const moved = locals.splice(framePointer - parameters, 1);
  const place = FRAME_POINTER - parameters;
  for (let n = 0; n < place; n++) {
    if (locals[n]?.type !== I32) locals.splice(n, 0, { type: I32, oldIndex: -1 });
  }
  locals.splice(place, 0, ...moved);

  const newIndexes = new Map(locals.map(({ oldIndex }, n) => [oldIndex, parameters + n]));
  func.locals = locals.map(({ type }) => type);
  func.code = code.map((instruction) => {
    const { opcode, operand } = instruction;
    const index = operand !== undefined && LOCAL_ACCESSES.includes(opcode) ? newIndexes.get(operand) : undefined;
    return index === undefined ? instruction : indexInstruction(opcode, index);
  });
}
