// @ts-check
// The installed package under the dev servers that copy a package's script into a cache, without any setting.

import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { onTestFinished, test } from 'vitest';
import { installPackage, writeFiles } from './installed.mjs';
import { playsAStep, visit } from './reader.mjs';
import { install } from './tools.mjs';

const script = `
  import 'highwater-playground';
  import { createCluster } from 'highwater-playground/engine';
  createCluster().then((cluster) => document.body.append('Brokers: ' + cluster.state().brokers.length));`;
// There is no recording of this story, so the engine has to load.
const element = '<highwater-playground src="/own.story" controls="minimal"></highwater-playground>';
const story = 'cluster brokers=2\ntopic orders assignment=1,2\nbegin\nproduce orders A\nrun 1s\n';

const servers = [
  {
    tool: /** @type {const} */ ('vite7'),
    command: ['vite/bin/vite.js'],
    files: {
      'index.html': `<!doctype html><link rel="icon" href="data:,">
        <script type="module" src="/main.js"></script>${element}`,
      'main.js': script,
      'public/own.story': story,
    },
  },
  {
    tool: /** @type {const} */ ('vitepress'),
    command: ['vitepress/bin/vitepress.js', 'dev', 'docs'],
    files: {
      'docs/.vitepress/config.mjs': `export default {
        vue: { template: { compilerOptions: { isCustomElement: (tag) => tag === 'highwater-playground' } } } };`,
      'docs/index.md': `<script setup>${script}\n</script>\n\n${element}`,
      'docs/public/own.story': story,
    },
  },
];

/** Starts a dev server for the current test, and returns its address. @param {string[]} args @param {string} cwd */
async function start(args, cwd) {
  const server = spawn(process.execPath, [...args, '--host', '127.0.0.1'], { cwd, stdio: ['pipe', 'pipe', 'inherit'] });
  onTestFinished(() => void server.kill());
  for await (const printed of server.stdout.iterator({ destroyOnReturn: false })) {
    const address = stripVTControlCharacters(`${printed}`).match(/http:\S+/)?.[0];
    if (address !== undefined) return address;
  }
  throw new Error('the dev server has ended');
}

for (const { tool, command, files } of servers) {
  test(`the dev server of ${tool} loads the element's engine and the library`, async () => {
    const folder = install(tool);
    const project = installPackage(folder);
    writeFiles(project, files);
    const [program = '', ...args] = command;
    const address = await start([join(folder, 'node_modules', program), ...args], project);
    await visit(project, { tolerated: /favicon/ }, async (page) => {
      await page.goto(address);
      await page.getByText('Brokers: 3').waitFor();
      await playsAStep(page.locator('highwater-playground'));
    });
  });
}
