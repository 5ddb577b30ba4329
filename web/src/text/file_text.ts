// Reads the files that a user has chosen, and joins them for the planner.

import { decodeText } from './decode';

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
    text: decodeText(new Uint8Array(await file.arrayBuffer())).replace(/\r\n?/g, '\n'),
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
