// @ts-check
// Renumbers the locals of a WebAssembly module, so that the frame pointer has the same index in every function.
//
// A Rust function keeps its structs in a frame in memory, and reaches them through one local, the frame pointer. That local
// follows the parameters, so its index differs from function to function. With one index everywhere, equal code has equal
// bytes more often, and the module compresses better. Only indexes change; a function with few locals gains unused ones.
//
// The format is that of https://webassembly.github.io/spec/core/binary/.

/** Nearly all functions have fewer parameters. A higher index adds unused locals and gains little. */
const FRAME_POINTER = 10;

const HEADER_LENGTH = 8;
const SECTION = { type: 1, function: 3, code: 10 };
const I32 = 0x7f;
const OP = { localGet: 0x20, localTee: 0x22, globalGet: 0x23, i32Const: 0x41, i32Sub: 0x6b };
/** Subtracts the frame's size from the stack pointer, and keeps the result in a local. */
const PROLOGUE = [OP.globalGet, OP.i32Const, OP.i32Sub, OP.localTee];

/** @typedef {{ opcode: number, bytes: Uint8Array, local: number | undefined }} Instruction */

/** @param {Uint8Array} module @returns {Uint8Array} */
export function withFixedFramePointer(module) {
  const reader = new Reader(module);
  const parts = [reader.take(HEADER_LENGTH)];
  /** @type {number[]} */
  let parametersByType = [];
  /** The number of parameters of each function. @type {number[]} */
  let parameters = [];
  while (!reader.isAtEnd) {
    const id = reader.byte();
    let content = reader.take(reader.number());
    const section = new Reader(content);
    if (id === SECTION.type) parametersByType = section.list(() => parameterCount(section));
    if (id === SECTION.function) parameters = section.list(() => parametersByType[section.number()] ?? 0);
    if (id === SECTION.code) {
      const bodies = section.list((n) => renumbered(section.take(section.number()), parameters[n] ?? 0));
      content = Buffer.concat([Uint8Array.from(leb128(bodies.length)), ...bodies.flatMap(withLength)]);
    }
    parts.push(Uint8Array.of(id), ...withLength(content));
  }
  const result = Buffer.concat(parts);
  if (!WebAssembly.validate(result)) throw new Error('The module is not valid after its locals were renumbered.');
  return result;
}

/** Reads a function type. @param {Reader} reader */
function parameterCount(reader) {
  reader.byte();
  const [parameters] = [reader.take(reader.number()), reader.take(reader.number())];
  return parameters.length;
}

/** @param {Uint8Array} body @param {number} parameters @returns {Uint8Array} */
function renumbered(body, parameters) {
  const reader = new Reader(body);
  const types = reader.list(() => Array(reader.number()).fill(reader.byte())).flat();
  /** @type {Instruction[]} */
  const code = [];
  while (!reader.isAtEnd) code.push(instruction(reader));

  const start = code.findIndex((_, at) => PROLOGUE.every((opcode, n) => code[at + n]?.opcode === opcode));
  const framePointer = start === -1 ? undefined : code[start + PROLOGUE.length - 1]?.local;
  if (framePointer === undefined || framePointer < parameters || parameters > FRAME_POINTER) return body;

  // Locals are declared in runs of one type. So only locals of type i32 come before the frame pointer, which is one too.
  const locals = types.map((type, n) => ({ type, oldIndex: parameters + n }));
  const moved = locals.splice(framePointer - parameters, 1);
  const place = FRAME_POINTER - parameters;
  for (let n = 0; n < place; n++) {
    if (locals[n]?.type !== I32) locals.splice(n, 0, { type: I32, oldIndex: -1 });
  }
  locals.splice(place, 0, ...moved);

  const newIndexes = new Map(locals.map(({ oldIndex }, n) => [oldIndex, parameters + n]));
  const result = declarations(locals.map(({ type }) => type));
  for (const { opcode, bytes, local } of code) {
    result.push(...(local === undefined ? bytes : [opcode, ...leb128(newIndexes.get(local) ?? local)]));
  }
  return Uint8Array.from(result);
}

/** @param {number[]} types The type of each local. */
function declarations(types) {
  /** @type {{ type: number, count: number }[]} */
  const runs = [];
  for (const type of types) {
    const last = runs.at(-1);
    if (last?.type === type) last.count++;
    else runs.push({ type, count: 1 });
  }
  return [...leb128(runs.length), ...runs.flatMap(({ type, count }) => [...leb128(count), type])];
}

/** @param {Reader} reader @returns {Instruction} */
function instruction(reader) {
  const start = reader.position;
  const opcode = reader.byte();
  const local = opcode >= OP.localGet && opcode <= OP.localTee ? reader.number() : undefined;
  if (local === undefined) skipImmediates(reader, opcode);
  return { opcode, local, bytes: reader.bytes.subarray(start, reader.position) };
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
  { from: 0x10_000, to: 0x10_000, numbers: 1 }, // call
  { from: 0x11_000, to: 0x11_000, numbers: 2 }, // call_indirect
  { from: 0x23_000, to: 0x26_000, numbers: 1 }, // globals, table.get, table.set
  { from: 0x28_000, to: 0x3e_000, numbers: 2 }, // loads and stores
  { from: 0x3f_000, to: 0x42_000, numbers: 1 }, // memory.size, memory.grow, integer constants
  { from: 0x43_000, to: 0x43_000, bytes: 4 }, // f32.const
  { from: 0x44_000, to: 0x44_000, bytes: 8 }, // f64.const
  { from: 0xd0_000, to: 0xd0_000, numbers: 1 }, // ref.null
  { from: 0xd2_000, to: 0xd2_000, numbers: 1 }, // ref.func
  ...[0xfc_008, 0xfc_00a, 0xfc_00c, 0xfc_00e].map((code) => ({ from: code, to: code, numbers: 2, bytes: 0 })), // init, copy
  { from: 0xfc_009, to: 0xfc_011, numbers: 1 }, // the other bulk operations
  { from: 0xfd_000, to: 0xfd_00b, numbers: 2 }, // vector loads and stores
  { from: 0xfd_00c, to: 0xfd_00d, bytes: 16 }, // v128.const, shuffle
  { from: 0xfd_015, to: 0xfd_022, bytes: 1 }, // extracting and replacing a lane
  { from: 0xfd_054, to: 0xfd_05b, numbers: 2, bytes: 1 }, // loads and stores of a lane
  { from: 0xfd_05c, to: 0xfd_05d, numbers: 2 }, // loads that fill with zeros
];

class Reader {
  position = 0;

  /** @param {Uint8Array} bytes */
  constructor(bytes) {
    this.bytes = bytes;
  }

  get isAtEnd() {
    return this.position >= this.bytes.length;
  }

  byte() {
    const byte = this.bytes[this.position++];
    if (byte === undefined) throw new Error('The module ends in the middle of an item.');
    return byte;
  }

  /** @param {number} length */
  take(length) {
    this.position += length;
    return this.bytes.subarray(this.position - length, this.position);
  }

  /** An unsigned LEB128 number. A signed one has the same length, so this skips it too. */
  number() {
    let value = 0;
    for (let weight = 1; ; weight *= 128) {
      const byte = this.byte();
      value += (byte & 127) * weight;
      if ((byte & 128) === 0) return value;
    }
  }

  /** A count, and that many items. @template T @param {(index: number) => T} readItem */
  list(readItem) {
    return Array.from({ length: this.number() }, (_, index) => readItem(index));
  }
}

/** Encodes an unsigned integer with seven bits in each byte, the lowest first. @param {number} value @returns {number[]} */
export function leb128(value) {
  return value < 128 ? [value] : [(value & 127) | 128, ...leb128(value >>> 7)];
}

/** @param {Uint8Array} bytes */
function withLength(bytes) {
  return [Uint8Array.from(leb128(bytes.length)), bytes];
}
