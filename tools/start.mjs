// `npm start`: installs what is missing, builds the playground, serves it and prints its address. It then records the
// reels, packs the engine and builds the rest of the site into the folder that it is serving.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { compileModules } from './build/modules.mjs';
import { writeImports, writePlayground } from './build.mjs';
import { root, runNode, script } from './run/command.mjs';
import { setupWhile } from './run/setup.mjs';

/** @type {'building' | 'built' | 'failed'} */
let rest = 'building';

/** Redirects `/stories` to `/stories/`, as web servers do. */
function redirectToFolder({ url }, response, next) {
  const [, path, query] = url.match(/^((?:\/\w[\w.-]*)+)(\?.*)?$/) ?? [];
  const isFolder = path && existsSync(join(root, 'dist', path, 'index.html'));
  if (isFolder) response.writeHead(302, { location: `${path}/${query ?? ''}` }).end();
  else next();
}

/** Answers a request for a file that the rest of the build may still bring. */
function sayNotBuiltYet({ url }, response, next) {
  const { pathname } = new URL(url, 'http://localhost');
  if (rest === 'built' || existsSync(join(root, 'dist', pathname.replace(/\/$/, '/index.html')))) return next();
  const isBuilding = rest === 'building';
  const text = isBuilding
    ? 'This part of the site is still being built. This page reloads by itself when it is ready.'
    : 'This part of the site could not be built. The terminal that runs npm start shows the error.';
  const headers = { 'content-type': 'text/html; charset=utf-8', 'cache-control': 'no-store' };
  response
    .writeHead(503, isBuilding ? { ...headers, refresh: '5' } : headers)
    .end(`<!doctype html><html lang="en"><title>Highwater</title><p>${text}<p><a href="/">Open the playground</a>`);
}

await script(async () => {
  await setupWhile(() => compileModules({ core: true, library: false }));
  writeImports({ core: true, library: false, bare: true });
  writePlayground({ bare: true });
  const { preview } = await import('vite');
  const configurePreviewServer = ({ middlewares }) => void middlewares.use(redirectToFolder).use(sayNotBuiltYet);
  const server = await preview({
    configFile: 'web/vite.config.mjs',
    logLevel: 'warn',
    plugins: [{ name: 'site', configurePreviewServer }],
    // A port that is taken is no reason to stop: the next free one is used and printed.
    preview: { host: process.env.HOST ?? 'localhost', port: Number(process.env.PORT ?? 4173), strictPort: false },
  });
  const addresses = [...server.resolvedUrls.local, ...server.resolvedUrls.network].map((address) => `  ${address}\n`);
  console.log(`\nHighwater is open at\n${addresses.join('')}Stop it with Ctrl+C.`);
  console.log('The playground is ready. Your cluster and the pages of the site are being built now.\n');

  await runNode(['tools/build.mjs', '--keep-core']).catch((error) => {
    rest = 'failed';
    throw error;
  });
  rest = 'built';
  console.log(`\nThe whole site is ready. Reload the page to see it:\n${addresses.join('')}`);
});
