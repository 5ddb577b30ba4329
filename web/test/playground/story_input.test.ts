// A story as people type, paste and save it gives the same run as a clean one.

import { expect, it } from 'vitest';
import type { Engine } from '../../src/engine/engine';
import { readTextFiles } from '../../src/text/file_text';
// @ts-expect-error: a script without types.
import { startEngine } from '../fixtures/engine_in_node.mjs';

const engine: Engine = startEngine();

const story = `# My lesson for the team

cluster brokers=3   # three of them
topic orders replication-factor=3
producer shop
begin
say one "Größe zählt." "Watch the leader."
produce orders k1 value="grüße aus köln" from=shop
run 2s
`;
const windows = story.replaceAll('\n', '\r\n');
const quotedWith = (open: string, close: string) => windows.replace(/"(.*?)"/g, `${open}$1${close}`);

function runOf(text: string) {
  const session = engine.open(text);
  const { end, captions } = session.timeline(0);
  const run = { headline: captions[0]?.headline, digest: session.digestAt(end.position) };
  session.free();
  return run;
}
const clean = { headline: 'Größe zählt.', digest: runOf(story).digest };

it.each([
  ['curly quotes', quotedWith('“', '”')],
  ['a byte order mark', `\ufeff${story}`],
  ['a Markdown fence', `\`\`\`highwater\n${story}\`\`\`\n`],
  ['recorded output', `${windows}---\r\n   0.000000  b1 starts\r\n`],
])('pasted with %s', (_, text) => {
  expect(runOf(text)).toEqual(clean);
});

const bytesOf = (text: string, bytes: (code: number) => number[]) =>
  Uint8Array.from([...text].flatMap((letter) => bytes(letter.charCodeAt(0))));
const littleEndian = (code: number) => [code & 0xff, code >> 8];

it.each([
  ['UTF-8 with a byte order mark', new TextEncoder().encode(`\ufeff${windows}`)],
  ['UTF-16LE', bytesOf(`\ufeff${windows}`, littleEndian)],
  ['UTF-16BE', bytesOf(`\ufeff${windows}`, (code) => littleEndian(code).reverse())],
])('saved as %s', async (_, bytes) => {
  expect(runOf(await readTextFiles([new Blob([bytes])]))).toEqual(clean);
});
