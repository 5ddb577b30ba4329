// Packs a text for an address: deflated, with a checksum in front, in base64url. A link is untrusted input, so its size is
// limited both before and while it is inflated.

import { hash } from './hash';

/** The maximum length of a packed text: half of the longest address that Firefox takes. */
export const PACKED = 512 * 1024;
/** The maximum size of the unpacked text, in bytes. */
export const UNPACKED = 4 * 1024 * 1024;
const CHECKSUM_BYTES = 4;

export type Unpacked = { text: string } | { wrong: 'too-long' | 'damaged' };

export async function pack(text: string): Promise<string> {
  const bytes = new TextEncoder().encode(text);
  const deflated = await collect(pipeThrough(bytes, new CompressionStream('deflate-raw')), Number.POSITIVE_INFINITY);
  return toBase64Url(concatenate([checksum(bytes), deflated as Uint8Array]));
}

export async function unpack(letters: string): Promise<Unpacked> {
  if (letters.length > PACKED) return { wrong: 'too-long' };
  const packed = fromBase64Url(letters);
  if (packed === null || packed.length <= CHECKSUM_BYTES) return { wrong: 'damaged' };
  try {
    const inflating = pipeThrough(packed.subarray(CHECKSUM_BYTES), new DecompressionStream('deflate-raw'));
    const bytes = await collect(inflating, UNPACKED);
    if (bytes === null) return { wrong: 'too-long' };
    if (checksum(bytes).some((byte, i) => byte !== packed[i])) return { wrong: 'damaged' };
    return { text: new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(bytes) };
  } catch {
    return { wrong: 'damaged' };
  }
}

function checksum(bytes: Uint8Array): Uint8Array {
  const digits = hash(bytes).slice(-2 * CHECKSUM_BYTES);
  return Uint8Array.from({ length: CHECKSUM_BYTES }, (_, i) => Number.parseInt(digits.slice(2 * i, 2 * i + 2), 16));
}

function pipeThrough(bytes: Uint8Array, stream: GenericTransformStream): ReadableStream<Uint8Array> {
  const writer = stream.writable.getWriter();
  // The reader gets the same errors.
  void writer.write(bytes).catch(() => {});
  void writer.close().catch(() => {});
  return stream.readable;
}

/** The whole stream, or null as soon as it exceeds `maxBytes` bytes. */
async function collect(stream: ReadableStream<Uint8Array>, maxBytes: number): Promise<Uint8Array | null> {
  const reader = stream.getReader();
  const parts: Uint8Array[] = [];
  let length = 0;
  for (;;) {
    const { done, value } = await reader.read();
    if (done) return concatenate(parts);
    length += value.length;
    if (length > maxBytes) {
      void reader.cancel().catch(() => {});
      return null;
    }
    parts.push(value);
  }
}

function concatenate(parts: readonly Uint8Array[]): Uint8Array {
  const whole = new Uint8Array(parts.reduce((length, part) => length + part.length, 0));
  let at = 0;
  for (const part of parts) {
    whole.set(part, at);
    at += part.length;
  }
  return whole;
}

/** Without padding. */
function toBase64Url(bytes: Uint8Array): string {
  let binary = '';
  for (const byte of bytes) binary += String.fromCharCode(byte);
  return btoa(binary).replaceAll('+', '-').replaceAll('/', '_').replace(/=+$/, '');
}

function fromBase64Url(letters: string): Uint8Array | null {
  if (!/^[\w-]*$/.test(letters) || letters.length % 4 === 1) return null;
  const binary = atob(letters.replaceAll('-', '+').replaceAll('_', '/'));
  return Uint8Array.from(binary, (letter) => letter.charCodeAt(0));
}
