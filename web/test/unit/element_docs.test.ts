// The package's types, manifest and README agree with the element's code.

import { beforeAll, describe, expect, it, vi } from 'vitest';
import readme from '../../../docs/embedding.md?raw';
import * as manifestFile from '../../package/custom-elements.json';
import type { HighwaterTrouble, HighwaterPlayground as Published } from '../../package/highwater-playground';
import type { HighwaterPlayground as Actual } from '../../src/element/highwater_playground';
import type { Problem } from '../../src/text/problem';
import { tokens } from '../../src/tokens/tokens';

type Own<Element> = Omit<
  Element,
  keyof HTMLElement | 'connectedCallback' | 'disconnectedCallback' | 'attributeChangedCallback'
>;
/** `true` if both types are equal, otherwise `never`, so that the assignments below fail to compile. */
type Same<A, B> = [A] extends [B] ? ([B] extends [A] ? true : never) : never;
const typesAgree: Same<Own<Published>, Own<Actual>> = true;
const troublesAgree: Same<HighwaterTrouble['kind'], Problem['kind']> = true;

const [manifest] = manifestFile.modules.flatMap(({ declarations }) => declarations);
if (manifest === undefined) throw new Error('the manifest declares the element');
const sortedNames = (all: readonly { name: string }[]) => all.map(({ name }) => name).sort();
const sources = Object.values(import.meta.glob('../../src/**/*.ts', { query: '?raw', import: 'default', eager: true }));
const source = sources.join('\n');
const inSource = (pattern: RegExp) => [...new Set([...source.matchAll(pattern)].map((match) => match[1]))].sort();

/** The names in the first column of the table in docs/embedding.md (the README) whose first header cell is `head`. */
function table(head: string): string[] {
  const rows = readme.split(`\n| ${head} |`)[1]?.split('\n\n')[0]?.split('\n').slice(2) ?? [];
  return rows.flatMap((row) => {
    const [, first = ''] = row.split('|');
    // Expands a range such as `--hw-epoch-0` … `--hw-epoch-5` to all its names.
    const spread = first.replace(/`(--hw-\w+-)(\d)` … `\1(\d)`/, (_, name, from, to) =>
      Array.from({ length: Number(to) - Number(from) + 1 }, (_, i) => `\`${name}${Number(from) + i}\``).join(),
    );
    return [...spread.matchAll(/`([\w-]+)/g)].map(([, name = '']) => name);
  });
}

let element: typeof Actual;

beforeAll(async () => {
  vi.stubGlobal('HTMLElement', class {});
  ({ HighwaterPlayground: element } = await import('../../src/element/highwater_playground'));
});

it('the published types are those of the code', () => {
  expect([typesAgree, troublesAgree]).toEqual([true, true]);
});

describe('attributes', () => {
  it('are those that the code looks at', () => {
    const observed = element.observedAttributes;
    const styled = [...tokens.matchAll(/:host\(\[(\w+)=/g)].map(([, name]) => name);
    const asked = inSource(/(?:\bthis|host)\.hasAttribute\('(\w+)'\)/g);
    expect(sortedNames(manifest.attributes)).toEqual([...new Set([...observed, ...styled, ...asked])].sort());
  });

  it('are listed in the README', () => {
    expect(table('attribute').sort()).toEqual(sortedNames(manifest.attributes));
  });
});

describe('properties and methods', () => {
  it('are those of the class', () => {
    const inherited = ['constructor', 'connectedCallback', 'disconnectedCallback', 'attributeChangedCallback'];
    const members = Object.getOwnPropertyNames(element.prototype).filter((name) => !inherited.includes(name));
    expect(sortedNames(manifest.members)).toEqual(members.sort());
  });

  it('can be written where they are not read only', () => {
    for (const member of manifest.members.filter(({ kind }) => kind === 'field')) {
      const { set } = Object.getOwnPropertyDescriptor(element.prototype, member.name) ?? {};
      expect(set === undefined, member.name).toBe('readonly' in member);
    }
  });

  it('are listed in the README', () => {
    const ofAttributes = manifest.attributes.flatMap((attribute) => ('fieldName' in attribute ? attribute.name : []));
    const listed = [...table('property'), ...table('method'), ...ofAttributes];
    expect(listed.sort()).toEqual(sortedNames(manifest.members));
  });
});

it('events are those that are dispatched, and are listed in the README', () => {
  expect(sortedNames(manifest.events)).toEqual(inSource(/(?:Event|dispatch)\('(highwater-\w+)'/g));
  expect(table('event').sort()).toEqual(sortedNames(manifest.events));
});

it('custom properties are those of the tokens, with their defaults, and are listed in the README', () => {
  // What follows the first media query is for forced colours and paper.
  const [defaults = ''] = tokens.split('@media');
  const declared = [...defaults.matchAll(/(--hw-[\w-]+): (.*);/g)].map(([, name, value]) => [name, value]);
  expect(manifest.cssProperties.map((property) => [property.name, property.default])).toEqual(declared);
  expect(table('custom property').sort()).toEqual(sortedNames(manifest.cssProperties));
});

it('parts are those of the templates, and are listed in the README', () => {
  expect(sortedNames(manifest.cssParts)).toEqual(inSource(/\bpart="([\w-]+)"/g));
  expect(table('part').sort()).toEqual(sortedNames(manifest.cssParts));
});
