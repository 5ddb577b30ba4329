// @ts-check
// Turns the content of a reel into its file.

import { gzip } from 'pako';

/**
 * A lower `memLevel` makes shorter blocks, each with its own code table, which suits a reel's different parts.
 * @param {unknown} value
 */
export const packed = (value) => gzip(JSON.stringify(value), { level: 9, memLevel: 6 });
