// @ts-check
// What programs can use of a build, as lines of text such as `engine: Session.act(position: number, line: string): any`
// `field: Board.tally?: Tally` or `part: caption`, and whether such a line of a release still holds. Whatever has
// `@internal` in its doc comment is only for our own page, and has no line.

import { existsSync, readFileSync } from 'node:fs';

/** The files of types, by the name that their lines begin with. */
const DECLARATION_FILES = {
  engine: 'web/engine/engine.d.ts',
  planner: 'web/engine/planner.d.ts',
  loss: 'web/engine/loss.d.ts',
  package: 'web/package/highwater-playground.d.ts',
  'package/check': 'web/package/check.d.ts',
  'package/engine': 'web/package/highwater-library.d.ts',
  library: 'web/engine/library.d.ts',
};

/** The files with the types of the modules' results and requests, which are generated from Rust. */
export const RESULT_FILES = {
  view: 'web/types/view.ts',
  explain: 'web/types/explain.ts',
  plan: 'web/types/plan.ts',
};

/** Once the comments are removed, this stands in front of each internal declaration. */
const INTERNAL = '§';

/** @param {string} source */
const withoutComments = (source) =>
  source.replace(/\/\*[\s\S]*?\*\/\s*|^\s*\/\/.*/gm, (comment) => (/@internal\b/.test(comment) ? INTERNAL : ''));

/** `read` returns the text of a file of the repository or of the build, or '' if there is none. */
export function interfaceLines(read = (/** @type {string} */ file) => (existsSync(file) ? readText(file) : '')) {
  const { exports, bin = {}, scripts = {} } = JSON.parse(read('package.json'));
  const [element] = JSON.parse(read('web/package/custom-elements.json')).modules[0].declarations;
  /** @type {(kind: string, entries: { name: string }[]) => string[]} */
  const named = (kind, entries) => entries.map(({ name }) => `${kind}: ${name || '(default)'}`);
  return [
    ...Object.entries(DECLARATION_FILES).flatMap(([module, file]) =>
      exportsOf(read(file)).map((declaration) => `${module}: ${declaration}`),
    ),
    ...fieldLines(read),
    ...fieldsOf(read('crates/library/src/types.d.ts')).map((line) => `library: ${line}`),
    ...Object.keys(exports).map((path) => `package entry: ${path}`),
    ...Object.keys(bin).map((name) => `command: ${name}`),
    ...Object.keys(scripts).map((name) => `npm script: ${name}`),
    ...named('attribute', element.attributes),
    ...named('member', element.members),
    ...named('event', element.events),
    ...named('slot', element.slots),
    ...named('part', element.cssParts),
    ...named('CSS property', element.cssProperties),
  ];
}

/** The fields of the modules' results, and the values of their enumerations. @param {(file: string) => string} read */
export function fieldLines(read) {
  const exported = exportsOf(read(DECLARATION_FILES.engine));
  // The planner has types of its own, some with the same names as the engine's.
  return /** @type {const} */ ([['view', 'explain'], ['plan']]).flatMap((modules) =>
    publicLines(
      modules.flatMap((module) => fieldsOf(read(RESULT_FILES[module])).map((line) => `${module}: ${line}`)),
      modules[0] === 'view' ? exported : [],
    ),
  );
}

/**
 * ts-rs writes only the comments of fields. So a type is also internal if only internal fields use it.
 * @param {string[]} lines
 * @param {string[]} exported The public functions, which also use types.
 * @returns {string[]}
 */
function publicLines(lines, exported) {
  /** @param {string[]} lines */
  const typesIn = (lines) =>
    new Set(lines.flatMap((line) => line.replace(/^\w+: \W*\w+/, '').match(/\b[A-Z]\w+/g) ?? []));
  const kept = lines.filter((line) => !line.includes(INTERNAL));
  if (kept.length === lines.length) return kept;
  const usedPublicly = typesIn([...kept, ...exported]);
  const usedInternally = typesIn(lines.filter((line) => line.includes(INTERNAL)));
  /** @param {string} type */
  const isInternal = (type) => usedInternally.has(type) && !usedPublicly.has(type);
  const marked = kept.map((line) => (isInternal(line.match(/^\w+: (\w+)/)?.[1] ?? '') ? line + INTERNAL : line));
  return publicLines(marked, exported);
}

/**
 * Returns a function that copies a result of a given type, without its internal fields.
 * @param {string[]} sources The generated files that declare the type and its parts.
 */
export function withoutInternalFields(sources) {
  const declarations = sources.flatMap(fieldsOf).map((line) => {
    const [, owner, field, type = line] = line.replaceAll(INTERNAL, '').match(/^(\w+)(?:.*?\.(\w+)\??: (.*))?/) ?? [];
    return { owner, field, types: type.match(/\b[A-Z]\w+/g) ?? [], isInternal: line.includes(INTERNAL) };
  });
  /** @type {(value: unknown, names: string[]) => unknown} */
  const copy = (value, names) => {
    if (Array.isArray(value)) return value.map((item) => copy(item, names));
    if (!(value instanceof Object)) return value;
    // A union or an intersection also has the fields of the types that it names.
    const owners = new Set(names);
    for (const name of owners)
      for (const { owner, field, types } of declarations)
        if (owner === name && !field) for (const type of types) owners.add(type);
    const entries = Object.entries(value).flatMap(([key, item]) => {
      const found = declarations.filter(({ owner = '', field }) => field === key && owners.has(owner));
      if (found.length > 0 && found.every(({ isInternal }) => isInternal)) return [];
      // The keys of a map are not declared, and its values have the types that the map's field names.
      return [[key, copy(item, found.length > 0 ? found.flatMap(({ types }) => types) : names)]];
    });
    return Object.fromEntries(entries);
  };
  return (/** @type {unknown} */ result, /** @type {string} */ type) => copy(result, [type]);
}

/**
 * A line for each field of each type. A variant of a union is named by its `kind`, as in `Question[record].offset`. An
 * alternative that is no object has a line of its own.
 * @param {string} source
 */
function fieldsOf(source) {
  const code = withoutComments(source)
    .replace(/import\('[^']*'\)\./g, '')
    .replace(/\s+/g, ' ');
  return splitOutsideBrackets(code, ';').flatMap((statement) => {
    const [, mark, type, definition] = statement.match(/^(\W*)export type (\w+) = (.*)$/) ?? [];
    const name = `${mark}${type}`;
    const parts = splitOutsideBrackets(definition ?? '', '|').flatMap((one) => splitOutsideBrackets(one, '&'));
    return parts.flatMap((part) => {
      if (!part.startsWith('{')) return `${name}[${part.replaceAll(/["']/g, '')}]`;
      const fields = splitOutsideBrackets(part.slice(1, -1), ',').map((field) => field.replace(/^"(\w+)"/, '$1'));
      const kind = part.match(/^\{ "kind": "([^"]*)"/)?.[1];
      return fields.map((field) => `${name}${kind ? `[${kind}]` : ''}.${field}`);
    });
  });
}

/** @param {string} file */
const readText = (file) => readFileSync(file, 'utf8');

/** The exported functions and types of a `.d.ts` file, and the members of its classes and interfaces. */
function exportsOf(/** @type {string} */ source) {
  // An internal export no longer begins its line, so the patterns below skip it.
  const code = withoutComments(source);
  const functions = [...code.matchAll(/^export (default )?function ([^;]*);/gm)].map(([, isDefault, signature = '']) =>
    isDefault ? signature.replace(/^\w+ ?/, 'default') : signature,
  );
  const types = [...code.matchAll(/^export (?:class|interface|type) (\w+)/gm)].map(([, name = '']) => name);
  const members = [...code.matchAll(/^export (?:class|interface) (\w+)[^{\n]*\{$([\s\S]*?)^\}/gm)]
    // `InitOutput` lists the raw exports, which only the glue can call.
    .filter(([, name]) => name !== 'InitOutput')
    .flatMap(([, name, body = '']) =>
      splitOutsideBrackets(body, ';')
        .filter((member) => !member.startsWith('private ') && !member.startsWith(INTERNAL))
        .map((member) => `${name}.${member.replace(/^readonly /, '')}`),
    );
  const inOneLine = (/** @type {string} */ text) => text.replace(/\s+/g, ' ').replace(/(?<=\() |,? (?=\))/g, '');
  return [...functions, ...types, ...members].map(inOneLine);
}

/** The trimmed, non-empty parts. @param {string} text @param {string} separator */
function splitOutsideBrackets(text, separator) {
  const parts = [''];
  let depth = 0;
  for (const [token] of text.matchAll(/=>|[\s\S]/g)) {
    if ('([{<'.includes(token)) depth += 1;
    if (')]}>'.includes(token)) depth -= 1;
    if (token === separator && depth === 0) parts.push('');
    else parts[parts.length - 1] += token;
  }
  return parts.map((part) => part.trim()).filter((part) => part !== '');
}

/** Splits a line into its name, its parameters if it is a function, and its type or result. @param {string} line */
function parse(line) {
  const [scope, head = '', ...type] = splitOutsideBrackets(line, ':');
  const [, name = head, parameters = ''] = head.match(/^(.+?)\((.*)\)$/) ?? [];
  return {
    name: `${scope}: ${name.replace(/\?$/, '')}`,
    isOptional: name.endsWith('?'),
    type: type.join(':'),
    parameters: splitOutsideBrackets(parameters, ',').map((parameter) => {
      const [parameterName = '', ...parameterType] = splitOutsideBrackets(parameter, ':');
      return { isOptional: parameterName.endsWith('?'), type: parameterType.join(':') };
    }),
  };
}

/** Whether a type has every alternative of a released one. `any` may have become a real type. */
function covers(/** @type {string} */ type, /** @type {string} */ released) {
  const alternatives = splitOutsideBrackets(type, '|');
  return released === 'any' || splitOutsideBrackets(released, '|').every((one) => alternatives.includes(one));
}

/**
 * The lines of a release that no current line fulfils. A function may have gained optional parameters, and a union more
 * alternatives. A field that was always there must not have become optional. The names of parameters do not matter.
 * @param {string[]} releasedLines
 * @param {string[]} currentLines
 */
export function brokenLines(releasedLines, currentLines) {
  const current = currentLines.map(parse);
  /**
   * Whether a list of results now has items of another type, which has every field of the released one.
   * @type {(type: string, released: ReturnType<typeof parse>) => boolean}
   */
  const onlyAddsFields = (type, released) => {
    const [item, releasedItem] = [type, released.type].map((list) => list.match(/^Array<(\w+)>$/)?.[1]);
    const fields = releasedLines.filter((line) => line.includes(`: ${releasedItem}.`));
    const expected = fields.map((line) => parse(line.replace(`: ${releasedItem}.`, `: ${item}.`)));
    return fields.length > 0 && expected.every((field) => current.some((now) => fulfils(now, field)));
  };
  /** @type {(now: ReturnType<typeof parse>, released: ReturnType<typeof parse>) => boolean} */
  const fulfils = (now, released) =>
    now.name === released.name &&
    (released.isOptional || !now.isOptional) &&
    (covers(now.type, released.type) || onlyAddsFields(now.type, released)) &&
    now.parameters.length >= released.parameters.length &&
    now.parameters.every(({ type, isOptional }, index) => {
      const before = released.parameters[index];
      if (before === undefined) return isOptional;
      return covers(type, before.type) && (isOptional || !before.isOptional);
    });
  return releasedLines.filter((line) => {
    const released = parse(line);
    return !current.some((now) => fulfils(now, released));
  });
}
