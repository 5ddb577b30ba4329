// @ts-check
// The packed file, installed in an empty project outside the checkout.

import { cpSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { packElement, packedName } from '../../../tools/package.mjs';
import { shell } from './tools.mjs';

/** Returns the project's folder, which is removed when the process ends. */
export function installPackage(parent = tmpdir()) {
  const project = mkdtempSync(join(parent, 'highwater-project-'));
  process.on('exit', () => rmSync(project, { recursive: true, force: true }));
  cpSync(packElement(), join(project, packedName));
  writeFileSync(join(project, 'package.json'), '{ "type": "module" }');
  writeFileSync(join(project, '.npmrc'), 'offline=true\naudit=false\nfund=false\n');
  shell(`npm install ./${packedName}`, project);
  return project;
}
