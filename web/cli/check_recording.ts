// Checks the file that an element's attribute `recording` names, by the rule with which the element accepts it.

import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { version } from '../../package.json';
import { isSameStory, needsEngine } from '../src/element/recording';
import type { Recording } from '../src/engine/reel';
import { type Example, isFigure } from './examples';
import { isFile } from './files';
import { isRemoteOrComputed, missingFirstRequest, servedFile } from './story_src';

const RECORD = 'generate it with "highwater-playground record"';

/**
 * Throws if the file is missing or is not of the story `text`. Returns a warning if the page would request something in
 * vain, and otherwise null.
 */
export function checkRecording(example: Example, text: string, page: string, base?: string): string | null {
  const address = example.attributes.recording;
  if (!address || isRemoteOrComputed(address)) return null;
  const about = `recording="${address}"`;
  const file = servedFile(address, page, base);
  if (!isFile(file)) throw new Error(`${about}: the site serves no such file; ${RECORD}`);
  const { engine, source } = readRecording(file);
  if (typeof source !== 'string' || !isSameStory(source, text))
    throw new Error(`${about}: it is not a recording of this story; ${RECORD}`);
  if (!isFigure(example) && needsEngine(text))
    return `${about}: only the engine can play this story, so the recording is not used; remove the attribute`;
  if (engine !== version)
    return `${about}: it is from version ${engine}, so readers must wait for the engine to play the story; ${RECORD}`;
  return missingFirstRequest('recording', address, page, base);
}

/** Only the fields that every version has. */
function readRecording(file: string): Partial<Pick<Recording, 'engine' | 'source'>> {
  try {
    return JSON.parse(gunzipSync(readFileSync(file)).toString()) ?? {};
  } catch {
    return {};
  }
}
