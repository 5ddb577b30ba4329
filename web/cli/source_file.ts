// A file that `check` reads, and that `--update` writes back with its byte order mark and line ends.

import { readFileSync, writeFileSync } from 'node:fs';
import { decodeText } from '../src/text/file_text';

/** Replaces `count` lines from line `from`, counted from 0. */
export interface Edit {
  from: number;
  count: number;
  lines: string[];
}

export class SourceFile {
  /** The file's text, with every line end changed to `\n`. */
  readonly text: string;
  readonly lines: string[];
  readonly isUtf8: boolean;
  readonly #lineEnds: string[];
  readonly #byteOrderMark: string;

  constructor(readonly path: string) {
    const bytes = readFileSync(path);
    const { text, encoding } = decodeText(bytes);
    this.isUtf8 = encoding === 'utf-8';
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
