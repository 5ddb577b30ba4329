// @ts-check
// Compiles Fluent messages to an object of strings and functions, so that the first picture needs no Fluent parser.
// The code calls `selects`, `text` and `functions`, which `LabelRuntime` in web/src/text/label_file.ts describes.

import { FluentResource } from '@fluent/bundle';

/** @typedef {FluentResource['body'][number]} Message */
/** @typedef {any} Node A pattern or an expression of Fluent's syntax tree, whose types the library does not export. */

const LIST = 'readonly (number | string)[]';
/** By function of messages/en/format.ftl, the type of its arguments. @type {Record<string, string>} */
const ARGUMENT_TYPES = {
  DURATION: 'number',
  CLOCK: 'number',
  OFFSETS: 'number',
  NODE: 'string | readonly string[]',
  SUBJECT: 'string | readonly string[]',
  CAPITALIZE: 'string',
  COUNT: LIST,
  AND: LIST,
  JOIN: LIST,
};

/** How the compiled code calls each part of the runtime. */
const RUNTIME_CALLS = { functions: /functions\.[A-Z]/, selects: /selects\(/, text: /text`/ };

/**
 * The code of a `LabelFactory`, whose result has one property for each message. Throws if a message is broken.
 * @param {string} source
 * @param {object} [options]
 * @param {string} [options.english] For a translation: its English source, which decides what is a function. Without
 *   it the code is TypeScript.
 * @param {string} [options.tag] The tag of templates.
 */
export function compileLabels(source, { english, tag = 'text' } = {}) {
  const messages = parse(source);
  const originals = english === undefined ? messages : parse(english);
  const properties = messages.map((message) => {
    const original = originals.find(({ id }) => id === message.id) ?? message;
    const { variables } = compileMessage(original, originals, tag);
    const { code } = compileMessage(message, messages, tag);
    const isWordings = message.value !== null && Object.keys(message.attributes).length > 0;
    const tuple = `[${'string, '.repeat(Object.keys(message.attributes).length)}string]`;
    const value = isWordings && english === undefined ? `${code} as ${tuple}` : code;
    const types = [...variables].map(([name, type]) => `${key(name)}: ${type}`).join('; ');
    const parameter = english === undefined ? `$: { ${types} }` : '$';
    if (variables.size > 0) return `${key(message.id)}: (${parameter}) => (${value})`;
    return `${key(message.id)}: ${value}`;
  });
  const body = properties.map((property) => `  ${property},\n`).join('');
  const used = Object.entries(RUNTIME_CALLS).flatMap(([name, call]) => (call.test(body) ? [name] : []));
  return `(${used.length > 0 ? `{ ${used.join(', ')} }` : ''}) => ({\n${body}})`;
}

/** Fluent skips a message with a syntax error, and one of two with the same id. Here both are errors. */
function parse(/** @type {string} */ source) {
  const messages = new FluentResource(source).body;
  /** @type {string[]} */
  const ids = source.match(/^[a-zA-Z][\w-]*(?= *=)/gm) ?? [];
  const broken = ids.find((id) => !messages.some((message) => message.id === id));
  if (broken !== undefined) throw new Error(`Fluent cannot parse the message ${broken}`);
  const repeated = ids.find((id, index) => ids.indexOf(id) !== index);
  if (repeated !== undefined) throw new Error(`there are two messages with the id ${repeated}`);
  return messages;
}

const key = (/** @type {string} */ id) => (id.includes('-') ? `'${id}'` : id);

/** A long text may be wrapped in its file. */
const unwrapped = (/** @type {string} */ text) => text.replaceAll('\n', ' ');

/** @param {Message} message @param {Message[]} messages Those that it may refer to. @param {string} tag */
function compileMessage(message, messages, tag) {
  /** The type of each variable. @type {Map<string, string>} */
  const variables = new Map();
  /** @type {Set<string>} */
  const nullable = new Set();

  /** @param {Node} node @returns {string} */
  function pattern(node) {
    if (typeof node === 'string') return JSON.stringify(unwrapped(node));
    if (node.length === 1 && ['select', 'str'].includes(node[0].type)) return expression(node[0]);
    const piece = (/** @type {Node} */ part) =>
      typeof part === 'string' ? unwrapped(part).replace(/[`\\$]/g, '\\$&') : `\${${expression(part)}}`;
    const isConstant = node.every((/** @type {Node} */ part) => typeof part === 'string' || part.type === 'str');
    if (isConstant)
      return JSON.stringify(node.map((/** @type {Node} */ part) => part.value ?? unwrapped(part)).join(''));
    return `${tag}\`${node.map(piece).join('')}\``;
  }

  /** @param {Node} node @param {string} [type] What a function expects here. @returns {string} */
  function expression(node, type) {
    if (node.type === 'str' || node.type === 'num') return JSON.stringify(node.value);
    if (node.type === 'var') return variable(node.name, type);
    if (node.type === 'func') return call(node);
    if (node.type === 'select') return select(node);
    const referred = messages.find(({ id }) => node.type === 'mesg' && id === node.name);
    const value = node.attr ? referred?.attributes[node.attr] : referred?.value;
    if (value == null || referred === message)
      throw new Error(`${message.id} refers to ${node.name}, which is unknown`);
    return pattern(value);
  }

  /** @param {string} name @param {string} [type] */
  function variable(name, type) {
    variables.set(name, type ?? variables.get(name) ?? 'Value');
    const code = name.includes('-') ? `$['${name}']` : `$.${name}`;
    // The variant `[none]` has dealt with null.
    return type !== undefined && nullable.has(name) ? `(${code} ?? ${type === 'number' ? 0 : "''"})` : code;
  }

  /** @param {Node} node */
  function call({ name, args }) {
    if (!(name in ARGUMENT_TYPES)) throw new Error(`${message.id} calls ${name}, which is unknown`);
    const argument = (/** @type {Node} */ node) =>
      node.type === 'narg' ? `{ ${node.name}: ${expression(node.value)} }` : expression(node, ARGUMENT_TYPES[name]);
    return `functions.${name}(${args.map(argument).join(', ')})`;
  }

  /** @param {Node} node */
  function select({ selector, variants, star }) {
    const value = expression(selector);
    if (variants.some((/** @type {Node} */ { key }) => key.value === 'none')) nullable.add(selector.name);
    const test = (/** @type {Node} */ key) =>
      key.type === 'num' ? `${value} === ${key.value}` : `selects(${value}, '${key.value}')`;
    const choices = variants
      .filter((/** @type {Node} */ _, /** @type {number} */ index) => index !== star)
      .map((/** @type {Node} */ variant) => `${test(variant.key)} ? ${pattern(variant.value)} : `);
    return `(${choices.join('')}${pattern(variants[star].value)})`;
  }

  const attributes = Object.entries(message.attributes).map(([name, value]) => ({ name, code: pattern(value) }));
  let code = `{\n${attributes.map(({ name, code }) => `    ${key(name)}: ${code},\n`).join('')}  }`;
  if (message.value !== null) code = pattern(message.value);
  if (message.value !== null && attributes.length > 0)
    code = `[${[code, ...attributes.map(({ code }) => code)].join(', ')}]`;
  for (const [name, type] of variables)
    if (nullable.has(name) && type !== 'Value') variables.set(name, `${type} | null`);
  return { code, variables };
}
