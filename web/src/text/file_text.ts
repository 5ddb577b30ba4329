// Decodes a text file that is in UTF-8, UTF-16 or Windows-1252.

/** Without a byte order mark, and with LF line ends as a text area has them. */
export function fileText(bytes: Uint8Array): string {
  return decodeText(bytes).text.replace(/\r\n?/g, '\n');
}

/** The text without its byte order mark, and the encoding it was found to have. */
export function decodeText(bytes: Uint8Array): { text: string; encoding: string } {
  const as = (encoding: string, fatal = false) => ({
    text: new TextDecoder(encoding, { fatal }).decode(bytes),
    encoding,
  });
  // UTF-16 begins with a byte order mark, or with an ASCII character of which one byte is zero.
  if (bytes[0] === 0xff || bytes[1] === 0) return as('utf-16le');
  if (bytes[0] === 0xfe || bytes[0] === 0) return as('utf-16be');
  try {
    return as('utf-8', true);
  } catch {
    return as('windows-1252');
  }
}
