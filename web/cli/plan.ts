// `highwater-playground plan`: passes the output of Kafka's tools to the planner, the WebAssembly module that answers
// questions about a real cluster. The planner composes the output and decides the exit status, as it does for the
// native `highwater plan`.

import { createReadStream, readFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { initSync, plan as runPlanner } from '../engine/planner.js';
import { packageUrl } from '../src/engine/package_url';
import { joinFiles, type NamedText } from '../src/text/file_text';
import type { PlanReport, PlanRequest } from '../types/plan';
import { plainText } from './source_file';
import { escaped } from './terminal';

export const PLAN_HELP = `  highwater-playground plan [FILE...] [QUESTION] [--ignore-topic PATTERN] [--json] [--full]
      Reads output from Kafka's tools (from standard input if no file is given), and answers one question or all.
      QUESTION is --health, --restart TARGET, --crash TARGET, --gone TARGET, --reassignment, --rolling-restart,
      --weak-spots, --controllers or --lag GROUP. TARGET is a node id, a rack name, or rack:NAME.
      To ask about several at the same time, separate them with commas, as in --gone 4,5.
      --bandwidth, --write-rate and --throttle take a rate such as 50MB/s, and determine how long copying takes.
      --kafka takes 3.6, 3.9, 4.3 or 4.4, and --client a library such as java, librdkafka or sarama.
      --copies, --min-isr, --unclean-election, --offsets-copies, --transaction-log, --voters, --storage, --acks and
      --idempotence supply facts that are missing from the input. With --strict, an answer that assumes one or takes
      it from a file exits with 3 instead of 0, and a restart exits with 1 while another replica is recovering.
      With a question, the exit status is 0 for yes or harmless, 1 for no or harmful, \
3 for unknown, 2 for unusable input.`;

/** Equals `TEXT_BYTES` of the paste crate. Stops a huge file or endless pipe from filling memory. */
const MAX_MEBIBYTES = 64;
const STANDARD_INPUT = '-';

const flag = { type: 'boolean' } as const;
const list = { type: 'string', multiple: true } as const;
const value = { type: 'string' } as const;
const options = {
  health: flag,
  'weak-spots': flag,
  'rolling-restart': flag,
  reassignment: flag,
  controllers: flag,
  restart: list,
  crash: list,
  gone: list,
  lag: list,
  'ignore-topic': list,
  bandwidth: value,
  'write-rate': value,
  throttle: value,
  kafka: value,
  client: value,
  copies: value,
  'min-isr': value,
  'unclean-election': value,
  'offsets-copies': value,
  'transaction-log': value,
  voters: value,
  storage: value,
  acks: value,
  idempotence: value,
  strict: flag,
  json: flag,
  full: flag,
} satisfies Record<keyof PlanRequest, unknown>;

export async function plan(args: string[]): Promise<number> {
  const { values, positionals } = parseArgs({ args, options, allowPositionals: true });
  const paths = positionals.length > 0 ? positionals : [STANDARD_INPUT];
  // If a file cannot be read, the planner gets the error message in place of the text.
  const [text, isReadable] = await Promise.all(paths.map(readText)).then(
    (files) => [joinFiles(files), true] as const,
    (error: Error) => [error.message, false] as const,
  );
  initSync({ module: readFileSync(new URL(packageUrl('../highwater-playground.planner.wasm'))) });
  const report: PlanReport = JSON.parse(runPlanner(JSON.stringify(values), text, isReadable));
  process.stderr.write(escaped(report.stderr));
  // A command such as `head` may close the pipe early. That is ignored, so that the exit status still gives the answer.
  process.stdout.on('error', (error: NodeJS.ErrnoException) => {
    if (error.code !== 'EPIPE') throw error;
  });
  process.stdout.write(escaped(report.stdout));
  return report.status;
}

async function readText(path: string): Promise<NamedText> {
  const chunks: Buffer[] = [];
  let size = 0;
  try {
    for await (const chunk of path === STANDARD_INPUT ? process.stdin : createReadStream(path)) {
      size += chunk.length;
      if (size > MAX_MEBIBYTES * 2 ** 20) throw new Error(`too large; expected at most ${MAX_MEBIBYTES} MiB of text`);
      chunks.push(chunk);
    }
  } catch (error) {
    throw new Error(`${path}: ${(error as Error).message}`);
  }
  return { name: path === STANDARD_INPUT ? 'standard input' : path, text: plainText(path, Buffer.concat(chunks)) };
}
