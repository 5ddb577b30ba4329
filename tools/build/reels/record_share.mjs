// @ts-check
// `node record_share.mjs SHARE SHARES` records one share of the reels, counted from 0, for reels.mjs.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createServer } from 'vite';
import { root } from '../../run/command.mjs';
import { startEngine } from '../engine_in_node.mjs';
import { messagesFile, REELS_FOLDER } from './files.mjs';

const [share, shares] = process.argv.slice(2).map(Number);

// The recorder imports the page's sources, whose imports only Vite resolves.
const loader = await createServer({
  root,
  configFile: false,
  logLevel: 'error',
  server: { middlewareMode: true, ws: false, watch: null },
  optimizeDeps: { noDiscovery: true },
});
const { record } = await loader.ssrLoadModule('/tools/build/reels/record.mjs');
for (const { file, content, messages } of record(startEngine(), share, shares)) {
  writeFileSync(join(root, REELS_FOLDER, file), content);
  writeFileSync(messagesFile(file), JSON.stringify(messages));
}
await loader.close();
