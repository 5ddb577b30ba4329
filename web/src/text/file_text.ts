// Decodes text files that are in UTF-8, UTF-16 or Windows-1252, and joins them for the planner.

/** A text area with more than this stalls the page. */
export const MAX_EDITABLE_CHARACTERS = 300_000;

export interface NamedText {
  text: string;
  /** Absent for a paste, and for a text that has been joined from several files. */
  name?: string;
}

/** Reads files as one text, with every line end changed to LF, as in a text area. */
export async function readTextFiles(files: readonly Blob[]): Promise<string> {
  const read = async (file: Blob, index: number) => ({
    name: nameOf(file) ?? String(index + 1),
    text: decodeText(new Uint8Array(await file.arrayBuffer())).text.replace(/\r\n?/g, '\n'),
  });
  return joinFiles(await Promise.all(files.map(read)));
}

export const nameOf = (file: Blob | undefined): string | undefined => (file as File | undefined)?.name;

/**
 * One text in which the planner can tell the files apart, by the headings of `extras/operator/paste/src/files.rs`. A
 * single file needs none.
 */
export function joinFiles(files: readonly NamedText[]): string {
  const withHeading = ({ name, text }: NamedText) =>
    files.length === 1 || name === undefined ? text : `=== File: ${name.replace(/\p{Cc}/gu, ' ')} ===\n${text}`;
  return files.map(withHeading).join('\n');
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
