// @ts-check
// The packed file, installed in an empty project outside the checkout.

import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll } from 'vitest';
import { packElement, packedName } from '../../../tools/package.mjs';
import { shell } from './tools.mjs';

/** @type {string[]} */
const projects = [];
afterAll(() => {
  for (const project of projects) rmSync(project, { recursive: true, force: true });
});

/** Returns the project's folder, which is removed after the file's tests. */
export function installPackage(parent = tmpdir()) {
  const project = mkdtempSync(join(parent, 'highwater-project-'));
  projects.push(project);
  cpSync(packElement(), join(project, packedName));
  writeFileSync(join(project, 'package.json'), '{ "type": "module" }');
  writeFileSync(join(project, '.npmrc'), 'offline=true\naudit=false\nfund=false\n');
  shell(`npm install ./${packedName}`, project);
  return project;
}

/** @param {string} project @param {Record<string, string>} files The text of each, by its path. */
export function writeFiles(project, files) {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(project, name)), { recursive: true });
    writeFileSync(join(project, name), text);
  }
}
