// What `copy` says about loading the script that it has copied. The recipes are those of docs/embedding.md.

import { posix } from 'node:path';
import { type Generator, option, pathBelow } from './generators';

const SCRIPT = 'highwater-playground.js';

/** `folder` is the copy's absolute path. */
export function scriptAdvice(site: Generator | undefined, folder: string): string {
  if (site?.config.includes(SCRIPT)) return `Your configuration already loads ${SCRIPT}.`;
  const inSite = site?.published.map((parent) => pathBelow(parent, folder)).find((path) => path !== null);
  const lines = site && typeof inSite === 'string' ? configurationLines(site, posix.join(inSite, SCRIPT)) : null;
  if (lines !== null) return ['To load it on every page, add this to your configuration:', '', ...lines].join('\n');
  return (
    `Load ${SCRIPT} from there with <script type="module"> on every page. ` +
    "The package's README.md has the line for each site generator."
  );
}

/** Null for a generator that needs a tag in a template. `path` is the script's, from the top of the site. */
function configurationLines({ name, config }: Generator, path: string): string[] | null {
  const below = (key: string) => {
    const base = option(config, key, '/');
    return base === null ? `\`\${${key}}${path}\`` : `'${posix.join('/', base, path)}'`;
  };
  switch (name) {
    case 'MkDocs':
      return ['extra_javascript:', `  - { path: ${path}, type: module }`];
    case 'VitePress':
      return [
        `head: [['script', { type: 'module', src: ${below('base')} }]],`,
        "vue: { template: { compilerOptions: { isCustomElement: (tag) => tag === 'highwater-playground' } } },",
      ];
    case 'Docusaurus':
      return [`scripts: [{ src: ${below('baseUrl')}, type: 'module' }],`];
    case 'Sphinx':
      return [`html_js_files = [("${path}", {"type": "module"})]`];
    default:
      return null;
  }
}
