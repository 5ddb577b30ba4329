// @ts-check
// Writes an xz file that stores its content without compressing it.
// The format is described in https://tukaani.org/xz/xz-file-format.txt.

import { crc32 as checksum } from 'node:zlib';

/** The most that an uncompressed LZMA2 chunk holds. */
const CHUNK_BYTES = 1 << 16;
/** The content has no checksum. */
const STREAM_FLAGS = Buffer.of(0, 0);
/**
 * A header of 12 bytes, no optional fields, and the LZMA2 filter with one byte of properties: a dictionary of 64 KiB.
 */
const BLOCK_HEADER = Buffer.of(2, 0, 0x21, 1, 8, 0, 0, 0);

/** @param {Buffer} bytes */
function crc32(bytes) {
  const field = Buffer.alloc(4);
  field.writeUInt32LE(checksum(bytes));
  return field;
}
/** Pads to a multiple of four bytes. @param {Buffer} bytes */
const padded = (bytes) => Buffer.concat([bytes, Buffer.alloc(-bytes.length & 3)]);
/** An integer in groups of seven bits, the lowest first. @param {number} value @returns {number[]} */
const varint = (value) => (value < 128 ? [value] : [(value & 127) | 128, ...varint(value >>> 7)]);

/** @param {Buffer} content */
export function storedXz(content) {
  const chunks = [];
  for (let start = 0; start < content.length; start += CHUNK_BYTES) {
    const chunk = content.subarray(start, start + CHUNK_BYTES);
    // 1 marks an uncompressed chunk that resets the dictionary.
    const header = Buffer.of(1, 0, 0);
    header.writeUInt16BE(chunk.length - 1, 1);
    chunks.push(header, chunk);
  }
  const block = Buffer.concat([BLOCK_HEADER, crc32(BLOCK_HEADER), ...chunks, Buffer.of(0)]);
  // The index of one block.
  const index = padded(Buffer.of(0, 1, ...varint(block.length), ...varint(content.length)));
  const footer = Buffer.of(index.length / 4, 0, 0, 0, ...STREAM_FLAGS);
  return Buffer.concat([
    ...[Buffer.from('\xfd7zXZ\0', 'latin1'), STREAM_FLAGS, crc32(STREAM_FLAGS)],
    ...[padded(block), index, crc32(index)],
    ...[crc32(footer), footer, Buffer.from('YZ')],
  ]);
}
