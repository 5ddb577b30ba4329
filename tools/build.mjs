// Builds the engine as WebAssembly into web/engine and the page into dist, a static site that works from any path.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { must, root, script } from './command.mjs';
import { course } from './course.mjs';
import { cargoEnv, profile } from './engine_profile.mjs';
import { keepsEngine, setup } from './setup.mjs';
import { shippedStories } from './shipped_stories.mjs';
import { buildWasmTools, startWasmBindgenBuild } from './wasm_tools.mjs';

const node = process.execPath;

export function buildEngine() {
  startWasmBindgenBuild();
  const crates = ['-p', 'bindings', '-p', 'planner_bindings', '-p', 'loss_bindings'];
  must('cargo', ['build', '--profile', profile, '--lib', ...crates, '--target', 'wasm32-unknown-unknown'], cargoEnv);
  buildWasmTools();
  must(node, ['tools/finish_modules.mjs', profile]);
}

export function buildPage() {
  writeFileSync(join(root, 'web/engine/stories.json'), JSON.stringify(shippedStories()));
  writeFileSync(join(root, 'web/engine/course.json'), JSON.stringify(course()));
  must(node, ['node_modules/vite/bin/vite.js', 'build', '--config', 'web/vite.config.mjs', '--logLevel', 'warn']);
}

export function build() {
  if (!keepsEngine) buildEngine();
  buildPage();
}

if (import.meta.url === pathToFileURL(process.argv[1] ?? '').href) {
  await script(() => {
    setup();
    build();
    console.log('Built dist: copy it to any path of any web server.');
  });
}
