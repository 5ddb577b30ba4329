// @ts-check

import { readFileSync } from 'node:fs';

/** A file of the repository, with LF and without a byte order mark. @param {string | URL} file */
export const readText = (file) => new TextDecoder().decode(readFileSync(file)).replaceAll('\r', '');
