// @ts-check
// The built library in Node: the examples of its manual, its loader, and its stories played by the native program.
// crates/library tests the calls themselves.

import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { onTestFinished, test } from 'vitest';
import { seeded } from '../engine/random.mjs';

const SCRIPT = pathToFileURL('dist/highwater-library.js').href;
const MODULE = 'dist/highwater-library.wasm';
let instances = 0;

/** A copy of the script that has loaded nothing yet. @returns {Promise<typeof import('../../library/index')>} */
const freshLibrary = () => import(`${SCRIPT}?${instances++}`);

/** @param {string} page */
const examplesOf = (page) =>
  [...readFileSync(page, 'utf8').matchAll(/^```js\n(.*?)^```/gms)].map(([, code = '']) => code);

/** @param {string} code */
const printedBy = (code) =>
  execFileSync(process.execPath, ['--input-type=module'], {
    input: code.replace('highwater-playground/engine', SCRIPT),
    encoding: 'utf8',
  });

test("the manual's examples print what their comments say, and the README has the first", () => {
  const examples = ['docs/library.md', 'docs/reference/library-reference.md'].flatMap(examplesOf);
  assert.equal(examples.length, 7);
  for (const code of examples) {
    // What a loop prints is in comments of their own, after it.
    const comments = [...code.matchAll(/(?:console\.log.* |^)\/\/ (.*)/gm)].map(([, comment]) => `${comment}\n`);
    assert.equal(printedBy(code), comments.join(''));
  }
  const [first = ''] = examples;
  assert.deepEqual(examplesOf('README.md'), [first]);
  assert.equal(printedBy(first.replace('acks: 1', "acks: 'all'")), '2 acknowledged committed\n');
});

test('with acks=all, the first example has a retry only after a warm-up record, as the manual says', () => {
  const [first = ''] = examplesOf('docs/library.md');
  const targets = `cluster.events().filter((it) => it.api === 'Produce' && !it.isResponse).map((it) => it.to).join()`;
  const program = first.replace('acks: 1', "acks: 'all'").replace(/console\.log.*/, `console.log(${targets});`);
  const story = 'cluster brokers=3\ntopic orders assignment=1,2,3\nproduce orders warm-up\nsettle';
  assert.equal(printedBy(program), 'b2\n');
  assert.equal(printedBy(program.replace('createCluster()', `createCluster(\`${story}\`)`)), 'b1,b2\n');
});

test('the only export is createCluster, and a call after free() throws', async () => {
  const library = await freshLibrary();
  assert.deepEqual(Object.keys(library), ['createCluster']);
  const [freed, other] = await Promise.all([library.createCluster(), library.createCluster()]);
  freed.free();
  for (const call of [() => freed.state(), () => freed.advance(1), () => freed.events(), () => freed.free()])
    assert.throws(call, /this cluster has been released with free\(\)/);
  assert.equal(other.state().time, 0);
});

test("an option's getter can call the cluster or throw, and the cluster goes on working", async () => {
  const cluster = await (await freshLibrary()).createCluster();
  cluster.advance(5);
  /** @type {(object: object, name: string, get: () => unknown) => any} */
  const withGetter = (object, name, get) => Object.defineProperty(object, name, { get, enumerable: true });
  assert.equal(cluster.state(withGetter({}, 'at', () => cluster.state().time - 1)).time, 4);
  const fail = () => assert.fail('from the getter');
  assert.throws(() => cluster.state(withGetter({}, 'at', fail)), /from the getter/);
  assert.throws(() => cluster.events({ types: withGetter([], '0', fail) }), /from the getter/);
  assert.throws(() => cluster.events(new Proxy({}, { ownKeys: fail })), /from the getter/);
  assert.throws(() => cluster.produce('orders', 'A', { acks: withGetter({}, 'x', fail) }), /acks must be/);
  assert.equal(cluster.state().sendCount, 0);
  cluster.free();
});

test('an uncaught mistake prints a few lines, and not the whole script', () => {
  const input = `import { createCluster } from '${SCRIPT}'; (await createCluster()).crash(9);`;
  const { stderr } = spawnSync(process.execPath, ['--input-type=module'], { input, encoding: 'utf8' });
  const length = stderr.indexOf('unknown broker b9');
  assert.ok(length >= 0 && length < 500, stderr);
});

test("a download that hangs doesn't hold up a call with bytes, or replace its module later", async () => {
  const bytes = readFileSync(MODULE);
  const server = createServer().listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const { port } = /** @type {import('node:net').AddressInfo} */ (server.address());
  const { createCluster } = await freshLibrary();
  const waiting = createCluster(undefined, { wasm: `http://127.0.0.1:${port}/` });
  const [, response] = await once(server, 'request');
  const cluster = await createCluster(undefined, { wasm: bytes });
  cluster.advance(7);
  response.writeHead(200, { 'content-type': 'application/wasm', connection: 'close' }).end(bytes);
  assert.deepEqual([(await waiting).state().time, cluster.state().time], [0, 7]);
});

test('the module can be a path, a URL or bytes, and a failed load can be repeated', async () => {
  const bytes = readFileSync(MODULE);
  for (const wasm of [resolve(MODULE), pathToFileURL(MODULE), bytes, new Uint8Array(bytes).buffer]) {
    const { createCluster } = await freshLibrary();
    await assert.rejects(createCluster(undefined, { wasm: 'missing.wasm' }), /loaded from missing\.wasm.*option wasm/);
    assert.equal((await createCluster(undefined, { wasm })).state().brokers.length, 3);
  }
  const { createCluster } = await freshLibrary();
  // @ts-expect-error
  await assert.rejects(createCluster(undefined, { wams: bytes }), /unknown option wams/);
  // @ts-expect-error
  await assert.rejects(createCluster(undefined, { wasm: 5 }), /wasm must be a URL or bytes/);
  await assert.rejects(createCluster('cluster brokers=3\ncrash b4'), {
    name: 'Error',
    message: /^line 2, column 7/,
    code: 'unknown-broker',
    line: 2,
    column: 7,
  });
});

test('the module of another build is rejected', async () => {
  const stamp = readFileSync('web/engine/library.stamp', 'utf8');
  const wasm = Buffer.from(readFileSync(MODULE, 'latin1').replace(stamp, '0123456789abcdef'), 'latin1');
  const { createCluster } = await freshLibrary();
  await assert.rejects(createCluster(undefined, { wasm }), /not from the same build/);
});

/** @param {import('../../engine/library').Cluster} cluster @param {(below: number) => number} random */
function makeRandomCalls(cluster, random) {
  const calls = [
    () => cluster.produce('orders', `v${random(1000)}`, { acks: /** @type {const} */ ([0, 1, 'all'])[random(3)] ?? 0 }),
    () => cluster.advance(random(5000) / 3),
    () => cluster.advance(random(8) ** 4),
    () => {
      const id = 1 + random(3);
      cluster[cluster.state().brokers[id - 1]?.state === 'down' ? 'start' : 'crash'](id);
    },
    () => cluster.act(['isolate b1', 'heal all', 'cut b2-b3', 'produce orders k{n} count=3 rate=2'][random(4)] ?? ''),
    () => cluster.rewind((cluster.state().time * (5 + random(6))) / 10),
  ];
  for (let call = 0; call < 30; call++) calls[random(calls.length + 2) % calls.length]?.();
}

/** The `expect` lines that hold in a state. @param {import('../../engine/library').State} state */
function expectations({ partitions, sends }) {
  const ofPartitions = partitions.flatMap(({ leader, isr, replicas }) => [
    `orders-0 leader=${leader ?? 'none'} isr=${isr.join(',') || 'none'}`,
    ...replicas.map(({ broker, logEndOffset, records }) => {
      const log = records.map(({ key, value }) => key ?? value).join(',');
      return `b${broker}.orders-0 leo=${logEndOffset}${log && ` log=${log}`}`;
    }),
  ]);
  const ofProducers = Object.entries({ producer: 'all', 'producer-acks-1': 1 }).flatMap(([name, acks]) => {
    const own = sends.filter((sent) => sent.acks === acks);
    const count = (/** @type {string} */ result) => own.filter((sent) => sent.result === result).length;
    return own.length === 0 ? [] : `${name} acknowledged=${count('acknowledged')} failed=${count('failed')}`;
  });
  return [...ofPartitions, ...ofProducers].map((condition) => `expect ${condition}\n`).join('');
}

test('the native program plays 200 seeded runs to the same leaders, ISRs, logs and results', async () => {
  const { createCluster } = await freshLibrary();
  const folder = mkdtempSync(join(tmpdir(), 'highwater-library-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const files = Array.from({ length: 200 }, (_, seed) => join(folder, `${seed}.story`));
  for (const [seed, file] of files.entries()) {
    const cluster = await createCluster('cluster brokers=3\ntopic orders assignment=1,2,3\nproducer producer');
    makeRandomCalls(cluster, seeded(seed));
    writeFileSync(file, cluster.story() + expectations(cluster.state({ records: Number.POSITIVE_INFINITY })));
    cluster.free();
  }
  const { status, stdout, stderr } = spawnSync('target/debug/highwater', ['check', ...files], { encoding: 'utf8' });
  assert.equal(status, 0, stdout + stderr);
});
