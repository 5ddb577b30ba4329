// Tests that the npm package's types, its custom-elements manifest and the embedding reference agree with the
// code of the <highwater-playground> element.

import { beforeAll, describe, expect, it, vi } from 'vitest';
import reference from '../../../docs/reference/embedding-reference.md?raw';
import * as manifestFile from '../../package/custom-elements.json';
import type { HighwaterTrouble, HighwaterPlayground as Published } from '../../package/highwater-playground';
import type { HighwaterPlayground as Actual } from '../../src/element/highwater_playground';
import type { Problem } from '../../src/text/problem';
import { tokens } from '../../src/tokens/tokens';

/** The members that an element adds to HTMLElement, without the lifecycle callbacks. */
type OwnMembers<Element> = Omit<
  Element,
  keyof HTMLElement | 'connectedCallback' | 'disconnectedCallback' | 'attributeChangedCallback'
>;
/** `true` if both types are equal, otherwise `never`, so that the assignments below fail to compile. */
type Same<A, B> = [A] extends [B] ? ([B] extends [A] ? true : never) : never;
const typesAgree: Same<OwnMembers<Published>, OwnMembers<Actual>> = true;
// The package calls a problem a "trouble".
const problemKindsAgree: Same<HighwaterTrouble['kind'], Problem['kind']> = true;

const [manifest] = manifestFile.modules.flatMap(({ declarations }) => declarations);
if (manifest === undefined) throw new Error('the manifest declares the element');
const sortedNames = (all: readonly { name: string }[]) => all.map(({ name }) => name).sort();
const sources = Object.values(
  import.meta.glob('../../{src,features}/**/*.ts', { query: '?raw', import: 'default', eager: true }),
);
const source = sources.join('\n');
/** The distinct values that the pattern's first group captures in the sources, sorted. */
const capturesInSource = (pattern: RegExp) =>
  [...new Set([...source.matchAll(pattern)].map((match) => match[1]))].sort();

/** The names in the first column of the table in the reference whose first header cell is `head`. */
function namesInTable(head: string): string[] {
  // The table ends at a blank line. Its first two lines, the header and the rule, are dropped.
  const rows = reference.split(`\n| ${head} |`)[1]?.split('\n\n')[0]?.split('\n').slice(2) ?? [];
  return rows.flatMap((row) => {
    const [, first = ''] = row.split('|');
    // Expands a range such as `--hw-epoch-0` … `--hw-epoch-5` to all its names.
    const expanded = first.replace(/`(--hw-\w+-)(\d)` … `\1(\d)`/, (_, name, from, to) =>
      Array.from({ length: Number(to) - Number(from) + 1 }, (_, i) => `\`${name}${Number(from) + i}\``).join(),
    );
    return [...expanded.matchAll(/`([\w-]+)/g)].map(([, name = '']) => name);
  });
}

let element: typeof Actual;

beforeAll(async () => {
  vi.stubGlobal('HTMLElement', class {});
  ({ HighwaterPlayground: element } = await import('../../src/element/highwater_playground'));
});

it('the published types are those of the code', () => {
  expect([typesAgree, problemKindsAgree]).toEqual([true, true]);
});

describe('attributes', () => {
  it('are those that the code looks at', () => {
    const observed = element.observedAttributes;
    const usedInCss = [...tokens.matchAll(/:host\(\[(\w+)=/g)].map(([, name]) => name);
    const testedInCode = capturesInSource(/(?:\bthis|host)\.hasAttribute\('(\w+)'\)/g);
    expect(sortedNames(manifest.attributes)).toEqual([...new Set([...observed, ...usedInCss, ...testedInCode])].sort());
  });

  it('are listed in the reference', () => {
    expect(namesInTable('attribute').sort()).toEqual(sortedNames(manifest.attributes));
  });
});

describe('properties and methods', () => {
  it('are those of the class', () => {
    const inherited = ['constructor', 'connectedCallback', 'disconnectedCallback', 'attributeChangedCallback'];
    const members = Object.getOwnPropertyNames(element.prototype).filter((name) => !inherited.includes(name));
    expect(sortedNames(manifest.members)).toEqual(members.sort());
  });

  it('have a setter unless the manifest marks them read-only', () => {
    for (const member of manifest.members.filter(({ kind }) => kind === 'field')) {
      const { set } = Object.getOwnPropertyDescriptor(element.prototype, member.name) ?? {};
      expect(set === undefined, member.name).toBe('readonly' in member);
    }
  });

  it('are listed in the reference', () => {
    // A property that mirrors an attribute is listed only in the table of attributes.
    const mirroredAttributes = manifest.attributes.flatMap((attribute) =>
      'fieldName' in attribute ? attribute.name : [],
    );
    const listed = [...namesInTable('property'), ...namesInTable('method'), ...mirroredAttributes];
    expect(listed.sort()).toEqual(sortedNames(manifest.members));
  });
});

it('events are those that are dispatched, and are listed in the reference', () => {
  expect(sortedNames(manifest.events)).toEqual(capturesInSource(/(?:Event|dispatch)\('(highwater-\w+)'/g));
  expect(namesInTable('event').sort()).toEqual(sortedNames(manifest.events));
});

it('custom properties are those of the tokens, with their defaults, and are listed in the reference', () => {
  // `tokens` is the style sheet that declares them. Its at-rules override the defaults for older browsers, forced
  // colours and printing.
  const [defaults = ''] = tokens.split(/@supports|@media/);
  const declared = [...defaults.matchAll(/(--hw-[\w-]+): ([^;]*);/g)].map(([, name, value]) => [name, value]);
  const documented = manifest.cssProperties.map((property) => [property.name, property.default]);
  // The full page declares its paper again, further down.
  const simplified = declared.map(([name, value]) => [name, value?.replace(/light-dark\((.*), \1\)/, '$1')]);
  expect(Object.fromEntries(documented)).toEqual(Object.fromEntries(simplified.toReversed()));
  expect(namesInTable('custom property').sort()).toEqual(sortedNames(manifest.cssProperties));
});

it('parts are those of the templates, and are listed in the reference', () => {
  expect(sortedNames(manifest.cssParts)).toEqual(capturesInSource(/\bpart="([\w-]+)"/g));
  expect(namesInTable('part').sort()).toEqual(sortedNames(manifest.cssParts));
});
