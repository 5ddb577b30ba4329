// `npm run format` writes Rust and web sources as `npm test` wants them.

import { must, script } from './run/command.mjs';
import { setup } from './run/setup.mjs';

await script(() => {
  setup({ tests: true });
  must('cargo', ['fmt', '--all']);
  must(process.execPath, ['node_modules/@biomejs/biome/bin/biome', 'check', '--write']);
});
