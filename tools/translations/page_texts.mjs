// Finds the texts in a file of web/src/text, and writes the file again in another language.
//
// A text is a string or template literal with a word in it. `broker ${id}` is listed as "broker {id}", and plural(n,
// 'record') as "{count} record | {count} records". Its context is the file and the top-level declaration.

import { parseAst } from 'vite';

/** Files and declarations of web/src/text whose strings are code or data. */
const NOT_TEXT = new Set([
  ...[
    'catalog.ts',
    'file_text.ts',
    'formatter.ts',
    'language.ts',
    'languages.ts',
    'left_out.ts',
    'messages.ts',
    'story_line.ts',
    'translation.ts',
  ],
  ...['glossary.ts otherForms', 'glossary.ts anyForm', 'glossary.ts termMeantBy', 'page.ts storyTitle'],
  ...['quantity.ts durationParts', 'quantity.ts plural', 'quantity.ts symbols'],
  ...['story_finder.ts fillerWords', 'story_finder.ts phrases', 'story_finder.ts synonyms'],
]);
const ID_PROPERTIES = new Set(['id', 'kind', 'recovery', 'sign', 'keys']);
/** Methods whose receiver and first argument are compared, not shown. */
const LOOKUPS = new Set(['includes', 'startsWith', 'endsWith', 'has', 'get', 'replace', 'split', 'toLocaleString']);

export const PLURAL_SEPARATOR = ' | ';

/** The `{ context, english }` of each text. */
export function pageTexts(file, source) {
  const texts = [];
  translateSource(file, source, (context, english) => void texts.push({ context, english }));
  return texts;
}

/** `translate(context, english)` returns the translation, or undefined to keep the English. */
export function translateSource(file, source, translate) {
  if (NOT_TEXT.has(file)) return source;
  const program = parseAst(source, { lang: 'ts' });
  return spliced(program, program.body, (statement) => {
    const declaration = statement.declaration ?? statement;
    const context = `${file} ${(declaration.declarations?.[0] ?? declaration).id?.name}`;
    return NOT_TEXT.has(context) ? original(statement) : rewritten(statement, context);
  });

  function original({ start, end }) {
    return source.slice(start, end);
  }

  /** The source of a node in which each of `parts` is replaced. */
  function spliced(node, parts, replacement) {
    let code = '';
    let from = node.start;
    for (const part of parts) {
      code += source.slice(from, part.start) + replacement(part);
      from = part.end;
    }
    return code + source.slice(from, node.end);
  }

  function rewritten(node, context) {
    const inner = (child) => rewritten(child, context);
    const text = textOf(node);
    const translation = text && translate(context, text.english);
    if (translation === undefined) return spliced(node, text?.expressions ?? shownChildren(node), inner);
    if (!text.isPlural) return template(translation, (name) => text.values.has(name) && inner(text.values.get(name)));
    const [one, many = one] = translation.split(PLURAL_SEPARATOR).map((form) => template(form, (name) => name));
    return `((count) => (count === 1 ? ${one} : ${many}))(${inner(text.expressions[0])})`;
  }

  function textOf(node) {
    if (isString(node))
      return hasWords(node.value) ? { english: node.value, values: new Map(), expressions: [] } : undefined;
    if (node.type === 'CallExpression' && node.callee.name === 'plural' && isString(node.arguments[1])) {
      const [count, one, many] = node.arguments;
      const forms = [one.value, many?.value ?? `${one.value}s`].map((form) => `{count} ${form}`);
      return { english: forms.join(PLURAL_SEPARATOR), isPlural: true, expressions: [count] };
    }
    if (node.type !== 'TemplateLiteral') return undefined;
    const pieces = node.quasis.map(({ value }) => value.cooked);
    if (!hasWords(pieces.join(' '))) return undefined;
    const values = new Map();
    const placeholders = node.expressions.map((expression) => {
      const stem = placeholderName(expression);
      let name = stem;
      for (let n = 2; values.has(name) && original(values.get(name)) !== original(expression); n++) name = stem + n;
      values.set(name, expression);
      return `{${name}}`;
    });
    const english = pieces.map((piece, i) => piece + (placeholders[i] ?? '')).join('');
    return { english, values, expressions: node.expressions };
  }
}

const isString = (node) => node?.type === 'Literal' && typeof node.value === 'string';

/** `ISR`, `errorCode` and `min.insync.replicas` are names. */
const hasWords = (text) => /[A-Za-z][a-z]/.test(text) && !/^[a-z]+([A-Z]|\.[a-z])[\w.]*$/.test(text);

const isId = ({ key, value }) =>
  key.name === 'fileName' || (ID_PROPERTIES.has(key.name) && value.type !== 'ArrowFunctionExpression');

/** The children of a node in which texts may stand. */
function shownChildren(node) {
  switch (node.type) {
    case 'ImportDeclaration':
    case 'ThrowStatement':
    case 'TSInterfaceDeclaration':
    case 'TSLiteralType':
    case 'TSTypeAliasDeclaration':
    case 'TSTypeAnnotation':
      return [];
    case 'ExportNamedDeclaration':
      return node.declaration ? [node.declaration] : [];
    case 'TSAsExpression':
      // `'records' as const` marks a string as an identifier.
      return isString(node.expression) ? [] : [node.expression];
    case 'Property':
      return isId(node) ? [] : [node.value];
    case 'MemberExpression':
      return LOOKUPS.has(node.property.name) && node.object.type === 'ArrayExpression' ? [] : [node.object];
    case 'SwitchCase':
      return node.consequent;
    case 'BinaryExpression':
      return node.operator === '+' ? [node.left, node.right] : [];
    case 'CallExpression':
      return [node.callee, ...node.arguments.slice(LOOKUPS.has(node.callee.property?.name) ? 1 : 0)];
    default:
      return Object.values(node)
        .flat()
        .filter((child) => typeof child?.type === 'string')
        .sort((a, b) => a.start - b.start);
  }
}

/** `time` for `clock(time)`, `offset` for `batch.offset`. */
function placeholderName(node) {
  switch (node.type) {
    case 'Identifier':
      return node.name;
    case 'MemberExpression':
      return placeholderName(node.computed || node.property.name === 'length' ? node.object : node.property);
    case 'CallExpression':
      return placeholderName(node.callee.object ?? node.arguments[0] ?? node.callee);
    case 'BinaryExpression':
    case 'LogicalExpression':
      return placeholderName(node.left);
    default:
      return 'part';
  }
}

/** A template literal. `codeOf` gives a placeholder's expression, or false if the braces are part of the text. */
function template(text, codeOf) {
  const escaped = (piece) => piece.replace(/[`\\$]/g, '\\$&');
  const pieces = text.split(/\{(\w+)\}/).map((piece, i) => {
    if (i % 2 === 0) return escaped(piece);
    const code = codeOf(piece);
    return code === false ? `{${piece}}` : `\${${code}}`;
  });
  return `\`${pieces.join('')}\``;
}
