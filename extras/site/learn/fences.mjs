// @ts-check
// The story fences of an essay. One that begins ```highwater figure=NAME becomes a figure, and `still=ID` names the
// caption whose picture stands for it without scripts and in print.
// In a figure with verbs, `still=1,2` names those that were pressed.

import MarkdownIt from 'markdown-it';

/** @typedef {{ name: string, still: string | undefined, text: string }} Fence */

/** @param {{ info: string, content: string }} token @returns {Fence | null} */
export function figureFence({ info, content }) {
  const name = info.match(/^highwater\b.* figure=([\w-]+)/)?.[1];
  return name === undefined ? null : { name, still: info.match(/ still=(\S+)/)?.[1], text: content };
}

/** Throws if two have one name. @param {string} markdown */
export function figureFences(markdown) {
  const tokens = new MarkdownIt({ html: true }).parse(markdown, {});
  const fences = tokens.flatMap((token) => (token.type === 'fence' ? (figureFence(token) ?? []) : []));
  const repeated = fences.find(({ name }, index) => fences.findIndex((other) => other.name === name) < index);
  if (repeated) throw new Error(`two figures are called ${repeated.name}`);
  return fences;
}
