// @ts-check
// A real shell in a temporary directory, for the parts of a command that the engine's console lacks, such as awk.

import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const KAFKA_TOOL = /kafka-[\w-]+\.sh[^|;)\n]*/g;

export class Terminal {
  folder = mkdtempSync(join(tmpdir(), 'highwater-runbook-'));

  /** @param {string} text @param {(tool: string) => string} outputOf Stands in for each of Kafka's tools. */
  run(text, outputOf) {
    const script = text.replace(KAFKA_TOOL, (tool, place) => {
      this.write(`output-${place}`, outputOf(tool.trim()));
      return `cat output-${place} `;
    });
    const { stdout, stderr, status } = spawnSync('sh', ['-c', script], { cwd: this.folder, encoding: 'utf8' });
    return { output: stdout + stderr, failed: status !== 0 || stderr !== '' };
  }

  /** @param {string} name */
  read = (name) => readFileSync(join(this.folder, name), 'utf8');

  /** @param {string} name @param {string} text */
  write = (name, text) => writeFileSync(join(this.folder, name), `${text}\n`);

  remove() {
    rmSync(this.folder, { recursive: true });
  }
}
