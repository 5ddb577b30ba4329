// @ts-check
// The engine sends the page only what the page reads. This finds a generated field whose name occurs nowhere else. It
// can't tell two fields of the same name apart.

import { files, read, report } from './files.mjs';

/** A label's key can select a field, the course writes requests, and the manual documents `plan --json`. */
const READERS = ['web/', 'extras/site/', 'tools/build/', 'messages/en/page/', 'crates/scenario/course.json', 'docs/'];
/** The page hands these back to the engine unread. */
const RETURNED = ['fixedValues'];

const sources = files(...READERS).filter((file) => /\.(ts|mjs|ftl|md)$|course\.json$/.test(file));
const texts = sources.filter((file) => !file.startsWith('web/types/')).map(read);
const names = new Set([...RETURNED, ...texts.flatMap((text) => text.match(/\w+/g) ?? [])]);

report(
  ['view', 'explain', 'plan'].flatMap((module) => {
    const file = `web/types/${module}.ts`;
    const code = read(file).replace(/\/\*.*?\*\/|\/\/.*?$/gms, '');
    const unread = [...new Set(code.match(/\w+(?=\??: )/g))].filter((field) => !names.has(field));
    return unread.map((field) => `${file}: nothing reads ${field}; delete it, or mark it #[serde(skip)]`);
  }),
);
