// 64-bit FNV-1a, to detect changed stories and damaged links. It is no protection against forgery: a link's content is
// validated separately.

/** 16 hex digits. */
export function hash(of: string | Uint8Array): string {
  const bytes = typeof of === 'string' ? new TextEncoder().encode(of) : of;
  // The hash is kept as four 16-bit pieces, lowest first, so that products stay exact. The prime is 2^40 + 0x1b3.
  let [a, b, c, d] = [0x2325, 0x8422, 0x9ce4, 0xcbf2];
  for (const byte of bytes) {
    a ^= byte;
    const [oldA, oldB] = [a, b];
    a = oldA * 0x1b3;
    b = oldB * 0x1b3 + (a >>> 16);
    // Multiplying by 2^40 shifts by two pieces and eight bits (0x100).
    c = c * 0x1b3 + oldA * 0x100 + (b >>> 16);
    d = d * 0x1b3 + oldB * 0x100 + (c >>> 16);
    a &= 0xffff;
    b &= 0xffff;
    c &= 0xffff;
    d &= 0xffff;
  }
  return [d, c, b, a].map((piece) => piece.toString(16).padStart(4, '0')).join('');
}
