// Decodes a text file that is in UTF-8, UTF-16 or Windows-1252.

/** A text area with more than this stalls the page. */
export const MAX_EDITABLE_CHARACTERS = 300_000;

/** Reads files as one text, with every line end changed to LF, as in a text area. */
export async function readTextFiles(files: readonly Blob[]): Promise<string> {
  const contents = await Promise.all(files.map((file) => file.arrayBuffer()));
  return contents.map((bytes) => decodeText(new Uint8Array(bytes)).text.replace(/\r\n?/g, '\n')).join('\n');
}

/** The text without its byte order mark, and the encoding it was found to have. */
export function decodeText(bytes: Uint8Array): { text: string; encoding: string } {
  const withEncoding = (encoding: string, options?: { fatal: boolean }) => {
    return { text: new TextDecoder(encoding, options).decode(bytes), encoding };
  };
  // UTF-16 begins with a byte order mark (FF FE or FE FF), or with an ASCII character, of whose two bytes one is zero.
  if (bytes[0] === 0xff || bytes[1] === 0) return withEncoding('utf-16le');
  if (bytes[0] === 0xfe || bytes[0] === 0) return withEncoding('utf-16be');
  try {
    return withEncoding('utf-8', { fatal: true });
  } catch {
    return withEncoding('windows-1252');
  }
}
