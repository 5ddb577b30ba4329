// @ts-check
// The installed package under bundlers, and its types in the templates of frameworks.

import assert from 'node:assert/strict';
import { cpSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { test } from 'vitest';
import { installPackage } from './installed.mjs';
import { playsAStep, visit } from './reader.mjs';
import { install, shell } from './tools.mjs';

const project = installPackage(install('frameworks'));
const html = `<!doctype html><meta charset="utf-8"><script type="module" src="./main.js"></script>
<highwater-playground story="replication_factor_one" controls="minimal"></highwater-playground>`;
const bundlers = {
  vite: `node "${resolve('node_modules/vite/bin/vite.js')}" build`,
  webpack: 'webpack ./main.js --mode production --no-optimization-minimize && cp index.html dist',
  esbuild: 'esbuild main.js --bundle --format=esm --outdir=dist && cp index.html dist',
};

for (const [bundler, command] of Object.entries(bundlers)) {
  for (const entry of ['highwater-playground', 'highwater-playground/inline']) {
    const lacksEngine = bundler === 'esbuild' && entry === 'highwater-playground';
    test(`${bundler}: import '${entry}' ${lacksEngine ? 'names /inline' : 'plays'}`, () => {
      writeFileSync(join(project, 'index.html'), html);
      writeFileSync(join(project, 'main.js'), `import '${entry}';`);
      shell(`rm -rf dist && ${command}`, project, 'frameworks');
      // A bundle has no recordings beside it, so the engine plays the story.
      const tolerated = lacksEngine ? /\/stories\/|\.wasm/ : /\/stories\//;
      return visit(join(project, 'dist'), { tolerated }, async (page, address) => {
        if (lacksEngine) {
          // The reader sees that something is missing, and the site's author finds the remedy in the console.
          const hint = page.waitForEvent('console', (line) => line.text().includes("'highwater-playground/inline'"));
          await Promise.all([hint, page.goto(address)]);
          return page.getByRole('alert').getByText('The engine could not be loaded.').waitFor();
        }
        await page.goto(address);
        await playsAStep(page.locator('highwater-playground'));
        await page.getByRole('button', { name: 'Open in full' }).click();
        await page.locator(':fullscreen').getByRole('button', { name: 'Your cluster' }).click();
        // This needs the second WebAssembly module.
        await page.getByRole('button', { name: 'Try an example' }).click();
        await page.getByText('2 partitions are under-replicated').first().waitFor();
      });
    });
  }
}

const listener = '(event) => event.detail.position.toFixed()';
const frameworks = {
  react: ['react', `onhighwater-position={${listener}}`],
  preact: ['preact', `onhighwater-position={${listener}}`],
  solid: ['solid-js', `on:highwater-position={${listener}}`],
  solid2: ['@solidjs/web', `onHighwater-position={${listener}}`],
  vue: ['vue', `@highwater-position="${listener}"`],
};

for (const [name, [jsxImportSource, listening]] of Object.entries(frameworks)) {
  test(`types for ${name} accept right attributes and reject a wrong one`, () => {
    // Two versions of Solid cannot share a folder.
    const folder = name === 'solid2' ? join(install('solid2'), 'project') : project;
    if (folder !== project)
      cpSync(join(project, 'node_modules/highwater-playground'), join(folder, 'node_modules/highwater-playground'), {
        recursive: true,
      });
    const types = `import type {} from 'highwater-playground/${name}';`;
    const tags = `<highwater-playground id="a" src="a.story" theme="dark" ${listening}>Text</highwater-playground>
      <highwater-playground theme="blue" />`;
    const [checker, file, source] =
      name === 'vue'
        ? ['vue-tsc', 'page.vue', `<script setup lang="ts">${types}</script><template>${tags}</template>`]
        : ['tsc', 'page.tsx', `${types} export const page = <div>${tags}</div>;`];
    const compilerOptions = {
      strict: true,
      noEmit: true,
      skipLibCheck: true,
      types: [],
      target: 'esnext',
      module: 'preserve',
      jsx: 'preserve',
      jsxImportSource,
    };
    writeFileSync(join(folder, file), source);
    writeFileSync(join(folder, 'tsconfig.json'), JSON.stringify({ compilerOptions, files: [file] }));
    assert.match(shell(`! ${checker}`, folder, 'frameworks'), /^page\.\w+\(2,\d+\): error TS2322: Type '"blue"'.*\n$/);
  });
}
