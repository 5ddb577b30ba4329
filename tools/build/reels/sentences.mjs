// A reel holds its sentences as text, so that it plays before the message catalog has loaded.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { createFormatter } from '../../../web/src/text/formatter.ts';
import { clientNames, withShownNames } from '../../../web/src/text/names.ts';
import { root } from '../../run/command.mjs';
import { catalogFiles } from './files.mjs';

const inEnglish = createFormatter(catalogFiles.map((file) => readFileSync(join(root, file), 'utf8')));

/** The message behind each sentence that was formatted. Translations are made from these. */
export const formatted = new Map();

/** The function that formats the messages of a session. */
export function formatterOf(session) {
  const clients = clientNames(session.timeline(0).clients);
  return (given) => {
    const message = withShownNames(given, clients);
    const text = inEnglish(message);
    if (typeof message === 'object') formatted.set(text, message);
    return text;
  };
}

/** The ids of labels have a dot. The page words those itself. */
const isSentence = (field) => typeof field?.id === 'string' && !field.id.includes('.');

/** A narration or a suggestion with its sentences formatted. Null stays null. */
export function narrationWithText(value, format) {
  return JSON.parse(JSON.stringify(value, (_, field) => (isSentence(field) ? format(field) : field)));
}
