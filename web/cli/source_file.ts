// A file that `check` reads, and that `--update` writes back with its byte order mark and line ends.

import { isUtf8 } from 'node:buffer';
import { readFileSync, writeFileSync } from 'node:fs';
import { decodeText } from '../src/text/decode';

/** Replaces `count` lines from line `from`, counted from 0. */
export interface Edit {
  from: number;
  count: number;
  lines: string[];
}

/** Throws for a binary file, and for UTF-16 without its byte order mark. */
export function plainText(path: string, bytes: Uint8Array): string {
  const text = decodeText(bytes);
  if (text.includes('\0')) throw new Error(`${path}: cannot be read as text; save it as plain text in UTF-8`);
  return text;
}

export class SourceFile {
  /** The file's text, with every line end changed to `\n`. */
  readonly text: string;
  readonly lines: string[];
  /** Any other file must not be written back, because its text may differ from its bytes. */
  readonly isUtf8: boolean;
  readonly #lineEnds: string[];
  readonly #byteOrderMark: string;

  constructor(readonly path: string) {
    const bytes = readFileSync(path);
    const text = plainText(path, bytes);
    this.isUtf8 = isUtf8(bytes);
    this.#byteOrderMark = bytes.toString('utf8', 0, 3) === '\ufeff' ? '\ufeff' : '';
    this.#lineEnds = text.match(/\r\n?|\n/g) ?? [];
    this.lines = text.split(/\r\n?|\n/);
    this.text = this.lines.join('\n');
  }

  /** Edits refer to the original line numbers. To keep those numbers valid, replaced lines are emptied, not removed. */
  write(edits: Edit[]): void {
    const defaultLineEnd = this.#lineEnds[0] ?? '\n';
    const linesWithEnds = this.lines.map((line, i) => line + (this.#lineEnds[i] ?? ''));
    for (const { from, count, lines } of edits) {
      linesWithEnds.fill('', from, from + count);
      linesWithEnds[from] = lines.join(defaultLineEnd) + (this.#lineEnds[from + count - 1] ?? defaultLineEnd);
    }
    writeFileSync(this.path, this.#byteOrderMark + linesWithEnds.join(''));
  }
}
