// What `copy` prints once the files are in place: which file to edit, the lines to add, and how to preview the site.

import { existsSync } from 'node:fs';
import { dirname, join, posix, relative } from 'node:path';
import { type Generator, option, pathBelow } from './generators';

const SCRIPT = 'highwater-playground.js';
const SERVE = 'python3 -m http.server --bind 127.0.0.1';

interface Edit {
  /** The file, and the place in it. */
  where: string;
  /** `false` stands for a line that the configuration has already. */
  lines: (string | false)[];
}

/** `preview` is a command to run in the site's folder. `servedAs` is the published folder's path in the site. */
type Recipe = { edits: Edit[]; preview: string; note?: string | false; servedAs?: string };

const tag = (src: string) => `<script type="module" src="${src}"></script>`;
const shown = (path: string) => relative('.', path).replaceAll('\\', '/') || '.';
const quoted = (path: string) => (/^[\w./-]+$/.test(path) ? path : `'${path.replaceAll("'", "'\\''")}'`);

/** `folder` is the copy's absolute path. */
export function setupAdvice(site: Generator | undefined, folder: string): string {
  const root = site?.root ?? dirname(folder);
  const parents = site ? [...site.published, site.output] : [root];
  const path = posix.join(parents.flatMap((parent) => pathBelow(parent, folder) ?? [])[0] ?? '', SCRIPT);
  const plain = {
    edits: [{ where: `the <head> of each page in ${quoted(`${shown(root)}/`)}`, lines: [tag(path)] }],
    preview: SERVE,
  };
  const { edits, preview, note, servedAs = '' }: Recipe = site ? recipeFor(site, path) : plain;
  const missing = edits.filter(({ lines }) => lines.some(Boolean));
  const page = posix.join(servedAs, posix.dirname(path), 'index.html');
  return [
    ...missing.flatMap(({ where, lines }) => [`Add this to ${where}:`, lines.filter(Boolean).join('\n')]),
    missing.length === 0 && `Your configuration already loads ${SCRIPT}.`,
    note,
    'Preview the site with this command. Figures do not play in a page that is opened from disk.',
    shown(root) === '.' ? preview : `cd ${quoted(shown(root))} && ${preview}`,
    `The playground is at ${page} in that site. Make a figure there with Share, and paste it into a page.\n` +
      'Then run "npx highwater-playground record PAGE", so that readers do not have to download the engine.',
  ]
    .filter(Boolean)
    .join('\n\n');
}

/** `path` is the script's, from the top of the published folder. */
function recipeFor({ name, root, file, config, published }: Generator, path: string): Recipe {
  const active = config.replace(/^\s*#.*/gm, '');
  const unless = (text: string, line: string) => !active.includes(text) && line;
  const inConfig = (place: string, ...lines: Edit['lines']) => ({ where: `${shown(file)}, ${place}`, lines });
  const merged = 'merging it with any setting of the same name';
  const inOptions = `inside the exported object, ${merged}`;
  const inPartial = (partial: string, src: string) => ({
    where: `${shown(partial)}, creating the file if needed`,
    lines: [tag(src)],
  });
  const inLayout = (example: string, line: string) => ({
    where: `the <head> of your layout, such as ${shown(join(root, example))}`,
    lines: [line],
  });
  const below = (key: string) => {
    const base = option(config, key, '/');
    return base === null ? `\`\${${key}}${path}\`` : `'${posix.join('/', base, path)}'`;
  };
  switch (name) {
    case 'MkDocs': {
      const lines = unless(SCRIPT, `extra_javascript:\n  - { path: ${path}, type: module }`);
      return { edits: [inConfig(merged, lines)], preview: 'mkdocs serve' };
    }
    case 'VitePress': {
      const head = `head: [['script', { type: 'module', src: ${below('base')} }]],`;
      const vue =
        "vue: { template: { compilerOptions: { isCustomElement: (tag) => tag === 'highwater-playground' } } },";
      const edit = inConfig(inOptions, unless(SCRIPT, head), unless('isCustomElement', vue));
      return { edits: [edit], preview: 'npx vitepress dev .' };
    }
    case 'Docusaurus': {
      const line = unless(SCRIPT, `scripts: [{ src: ${below('baseUrl')}, type: 'module' }],`);
      return { edits: [inConfig(inOptions, line)], preview: 'npx docusaurus start' };
    }
    case 'Sphinx': {
      const append = (list: string, item: string) =>
        `${list} ${new RegExp(`^${list}\\b`, 'm').test(active) ? '+=' : '='} [${item}]`;
      const edit = inConfig(
        'at its end',
        !/^html_static_path\b.*=\s*\[\s*['"]/m.test(active) && append('html_static_path', '"_static"'),
        unless(SCRIPT, append('html_js_files', `("${path}", {"type": "module"})`)),
        unless('misc.highlighting_failure', append('suppress_warnings', '"misc.highlighting_failure"')),
        // Sphinx would make pages of the packages' documentation.
        existsSync(join(root, 'node_modules')) && unless('node_modules', append('exclude_patterns', '"node_modules"')),
      );
      return {
        edits: [edit],
        servedAs: '_static',
        note: unless('myst', 'In reStructuredText, paste a figure\'s HTML, indented, below ".. raw:: html".'),
        preview: `sphinx-build . _build/html && ${SERVE} --directory _build/html`,
      };
    }
    case 'mdBook': {
      const head = join(root, active.match(/^theme\s*=\s*['"](.+?)['"]/m)?.[1] ?? 'theme', 'head.hbs');
      return { edits: [inPartial(head, `{{ path_to_root }}${path}`)], preview: 'mdbook serve' };
    }
    case 'Astro': {
      const head = `head: [{ tag: 'script', attrs: { type: 'module', src: ${below('base')} } }],`;
      const base = "import.meta.env.BASE_URL.replace(/[/]$/, '')";
      const edit = active.includes('starlight(')
        ? inConfig(`inside starlight({ … }), ${merged}`, unless(SCRIPT, head))
        : inLayout(
            'src/layouts/Layout.astro',
            `<script is:inline type="module" src={\`\${${base}}/${path}\`}></script>`,
          );
      return { edits: [edit], preview: 'npx astro dev' };
    }
    case 'Hugo': {
      const unsafe = file.endsWith('.toml')
        ? '[markup.goldmark.renderer]\nunsafe = true'
        : '"markup": { "goldmark": { "renderer": { "unsafe": true } } }';
      const allowsHtml = /unsafe\W+true/.test(active);
      const layout = inLayout('layouts/baseof.html', tag(`{{ relURL "${path}" }}`));
      return { edits: [layout, inConfig(`at its end, ${merged}`, !allowsHtml && unsafe)], preview: 'hugo server' };
    }
    case 'Jekyll':
      return { edits: [inLayout('_layouts/default.html', tag(`{{ site.baseurl }}/${path}`))], preview: 'jekyll serve' };
    case 'Quarto': {
      const resources = `project:\n  resources: [${posix.dirname(path)}, "*.story"]`;
      const header = `format:\n  html:\n    include-in-header:\n      text: ${tag(`/${path}`)}`;
      return { edits: [inConfig(merged, unless(SCRIPT, `${resources}\n${header}`))], preview: 'quarto preview' };
    }
    case 'Antora': {
      const partial = inPartial(join(published[0] ?? root, 'partials/head-scripts.hbs'), `{{uiRootPath}}/${path}`);
      return {
        edits: [
          partial,
          inConfig(merged, unless('supplemental_files', 'ui:\n  supplemental_files: ./supplemental-ui')),
        ],
        servedAs: '_',
        note: "In AsciiDoc, paste a figure's HTML between two lines of ++++.",
        preview: `npx antora ${relative(root, file)} && ${SERVE} --directory build/site`,
      };
    }
  }
}
