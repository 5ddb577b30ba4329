// @ts-check
// Numbers and lists as WebAssembly's binary format writes them: https://webassembly.github.io/spec/core/binary/.

export class Reader {
  position = 0;

  /** @param {Buffer} bytes */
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

/** The length of the bytes, and then the bytes. @param {Uint8Array} bytes */
export const withLength = (bytes) => Buffer.concat([Uint8Array.from(leb128(bytes.length)), bytes]);

/** The number of items, and then the items. @param {(Uint8Array | number[])[]} items */
export const encodeList = (items) => Buffer.concat([leb128(items.length), ...items].map((item) => Buffer.from(item)));
