// @ts-check
// `highwater-playground/engine` as it is installed: one program in Node, under `tsc --strict`, and built by Vite.

import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { test } from 'vitest';
import { shell } from '../docs/tools.mjs';
import { folderWith, installed } from './project.mjs';

const [, program = ''] = readFileSync(join(installed, 'library.md'), 'utf8').match(/^```js\n(.*?)^```/ms) ?? [];

test("the library's first example runs in Node", () => {
  assert.equal(shell('node lose.mjs', folderWith({ 'lose.mjs': program })), '2 acknowledged lost\n');
});

test("the library's types pass a strict check without those of the DOM or of Node, and catch mistakes", () => {
  const typed = `${program}
    declare const console: { log(...values: unknown[]): void };
    export const state: import('highwater-playground/engine').State = cluster.state({ records: 1 });
    // @ts-expect-error
    cluster.produce('orders', 'A', { acks: 2 });
    // @ts-expect-error
    sends[0].fate === 'gone';
    for (const event of cluster.events({ since: 0, types: ['read', 'leader'] as const })) {
      if (event.type === 'read') event.records[0]?.offset.toFixed();
      // @ts-expect-error
      if (event.type === 'leader') event.isr;
    }
    // @ts-expect-error
    cluster.events({ types: ['election'] });
    for (const { leader } of cluster.events({ since: 0, types: ['leader'] })) leader?.toFixed();
    // @ts-expect-error
    cluster.events({ types: ['leader', 'isr'] })[0]?.leader;
    // @ts-expect-error
    cluster.events({ types: ['leader'], until: 1 });

    import type { Cluster, ClusterError, ClusterEvent, EventsOptions } from 'highwater-playground/engine';
    declare const options: EventsOptions;
    export const lists = [cluster.events(options), cluster.events({ types: null })] satisfies ClusterEvent[][];
    export const fake: Pick<Cluster, 'events'> = { events: (_?: EventsOptions): ClusterEvent[] => [] };
    export const all: ReturnType<Cluster['events']> = cluster.events();
    export const codeOf = (error: ClusterError): string | undefined => error.code;
    codeOf(new Error());`;
  const cwd = folderWith({ 'lose.mts': typed });
  shell(`"${resolve('node_modules/.bin/tsc')}" --strict --noEmit --module nodenext --lib es2022 lose.mts`, cwd);
});

test("each release's TypeScript program compiles against the package", () => {
  const folder = 'web/test/fixtures/released_programs';
  const hasLibrary = (/** @type {string} */ version) => version.localeCompare('0.8.0', 'en', { numeric: true }) >= 0;
  const releases = readdirSync('web/test/fixtures/released_links').flatMap(
    (file) => file.match(/^[\d.]+(?=\.tsv$)/) ?? [],
  );
  const programs = readdirSync(folder);
  const lacking = releases.filter((version) => hasLibrary(version) && !programs.includes(`${version}.mts`));
  assert.deepEqual(lacking, [], `These releases have no program in ${folder}.`);

  const cwd = folderWith(Object.fromEntries(programs.map((file) => [file, readFileSync(join(folder, file))])));
  const tsc = `"${resolve('node_modules/.bin/tsc')}" --strict --noEmit --target es2022 ${programs.join(' ')}`;
  shell(`${tsc} --module nodenext`, cwd);
  shell(`${tsc} --module preserve --exactOptionalPropertyTypes --noUncheckedIndexedAccess`, cwd);
});

test("Vite publishes the library's module with the program", () => {
  const cwd = folderWith({ 'index.html': '<script type="module" src="./lose.js"></script>', 'lose.js': program });
  assert.equal(shell(`"${resolve('node_modules/.bin/vite')}" build --logLevel warn 2>&1`, cwd), '');
  const assets = readdirSync(join(cwd, 'dist/assets'));
  const [script = '', module = '?'] = ['.js', '.wasm'].map((ending) => assets.find((name) => name.endsWith(ending)));
  assert.ok(readFileSync(join(cwd, 'dist/assets', script), 'utf8').includes(module));
});
