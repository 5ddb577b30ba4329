// Recognises a site generator by its configuration, and reads from its text which folders the site publishes. The
// configuration is never run, so a folder that it computes is taken to be the generator's default.

import { existsSync, readFileSync } from 'node:fs';
import { dirname, isAbsolute, join, relative, sep } from 'node:path';
import { parseDocument } from 'yaml';

export interface Generator {
  name: (typeof LAYOUTS)[number]['name'];
  /** The folder that has the configuration, and its file. */
  root: string;
  file: string;
  /** The configuration's text. JavaScript is without its comments. */
  config: string;
  /** The folders whose files are published unchanged. */
  published: string[];
  /** Where the built site is written. */
  output: string;
}

const scripts = (...names: string[]) =>
  names.flatMap((name) => ['js', 'ts', 'mjs', 'mts', 'cjs'].map((extension) => `${name}.${extension}`));

/** `mentions` tells a generator's configuration from other files of the same name. */
const LAYOUTS = [
  {
    name: 'VitePress',
    files: scripts('.vitepress/config', '.vitepress/config/index'),
    published: (config: string) => [join(option(config, 'srcDir', '.') ?? '.', 'public')],
    output: '.vitepress/dist',
  },
  {
    name: 'Docusaurus',
    files: scripts('docusaurus.config'),
    published: (config: string) => listValue(config, 'staticDirectories') ?? ['static'],
    output: 'build',
  },
  {
    name: 'MkDocs',
    files: ['mkdocs.yml', 'mkdocs.yaml'],
    published: (config: string) => [yamlValue(config, 'docs_dir') ?? 'docs'],
    output: 'site',
  },
  {
    name: 'Astro',
    files: scripts('astro.config'),
    published: (config: string) => [option(config, 'publicDir', null) ?? 'public'],
    output: 'dist',
  },
  {
    name: 'Hugo',
    files: ['hugo.toml', 'hugo.yaml', 'hugo.json', 'config/_default/hugo.toml'],
    published: (config: string) => listValue(config, 'staticDir') ?? ['static'],
    output: 'public',
  },
  {
    name: 'mdBook',
    files: ['book.toml'],
    published: (config: string) => [config.match(/^src\s*=\s*['"](.+?)['"]/m)?.[1] ?? 'src'],
    output: 'book',
  },
  {
    name: 'Sphinx',
    files: ['conf.py'],
    mentions: /^(html_\w+|extensions|project)\s*=/m,
    published: (config: string) => [
      ...(listValue(config, 'html_static_path') ?? ['_static']),
      ...(listValue(config, 'html_extra_path') ?? []),
    ],
    output: '_build',
  },
  {
    name: 'Antora',
    files: ['antora-playbook.yml', 'playbook.yml'],
    mentions: /^ui:/m,
    published: (config: string) => [yamlValue(config, 'ui', 'supplemental_files') ?? 'supplemental-ui'],
    output: 'build',
  },
  { name: 'Quarto', files: ['_quarto.yml'], published: () => ['.'], output: '_site' },
  {
    name: 'Jekyll',
    files: ['_config.yml'],
    published: (config: string) => [yamlValue(config, 'source') ?? '.'],
    output: '_site',
  },
] as const;

/** The generators whose configuration is in this folder. */
export function generatorsAt(root: string): Generator[] {
  return LAYOUTS.flatMap((layout): Generator[] => {
    const file = layout.files.map((name) => join(root, name)).find(existsSync);
    if (file === undefined) return [];
    const text = readFileSync(file, 'utf8');
    if ('mentions' in layout && !layout.mentions.test(text)) return [];
    const config = /[jt]s$/.test(file) ? text.replace(/(?<=^|\s)(\/\/.*|\/\*[\s\S]*?\*\/)/gm, '') : text;
    const published = layout.published(config).map((folder) => join(root, folder));
    return [{ name: layout.name, root, file, config, published, output: join(root, layout.output) }];
  });
}

/** The generators whose configuration is in this folder or above it, the nearest first. */
export const generatorsAbove = (folder: string): Generator[] => ancestors(folder).flatMap(generatorsAt);

/** Whether the site gets the files of this folder. Some projects add them to the built site. */
export const publishes = ({ published, output }: Generator, folder: string): boolean =>
  [...published, output].some((parent) => pathBelow(parent, folder) !== null);

/**
 * An option of the outermost object, or a constant of its name. Null if it is computed. Deeper ones are something else:
 * a sidebar of VitePress has a `base` too.
 */
export function option(config: string, name: string, byDefault: string | null): string | null {
  const pattern = new RegExp(
    `(?<![\\w$./]|\\$\\{)${name}['"]?\\s*(?:[:=]\\s*['"\`]([^'"\`$]*)['"\`](?!\\s*\\+)|[:=,}])`,
    'g',
  );
  const depthAt = (index: number) =>
    config.slice(0, index).split('{').length - config.slice(0, index).split('}').length;
  const mentions = [...config.matchAll(pattern)].filter(({ index }) => depthAt(index) <= 1);
  if (mentions.length === 0) return byDefault;
  return mentions.find(([, literal]) => literal !== undefined)?.[1] ?? null;
}

/** The strings of a list in brackets, as JavaScript, Python and TOML write it. Undefined if there are none. */
function listValue(config: string, name: string): string[] | undefined {
  const list = config.match(new RegExp(`\\b${name}['"]?\\s*[:=]\\s*\\[([^\\]]*)\\]`))?.[1];
  return list?.match(/['"`][^'"`]+['"`]/g)?.map((quoted) => quoted.slice(1, -1));
}

/** The scalar at a path of keys. Undefined if it is empty, or if a tag such as MkDocs' `!ENV [A, b]` computes it. */
export function yamlValue(text: string, ...path: string[]): string | undefined {
  const value = parseDocument(text, { schema: 'failsafe' }).getIn(path);
  return typeof value === 'string' && value !== '' ? value : undefined;
}

/** With slashes; null if the file is not in the folder. */
export function pathBelow(folder: string, file: string): string | null {
  const path = relative(folder, file).replaceAll(sep, '/');
  return /^\.\.(\/|$)/.test(path) || isAbsolute(path) ? null : path;
}

/** The folder itself, then each folder above it. */
export function ancestors(folder: string): string[] {
  return dirname(folder) === folder ? [folder] : [folder, ...ancestors(dirname(folder))];
}
