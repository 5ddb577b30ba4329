// Checks the file that an element's attribute `recording` names, by the rule with which the element accepts it.

import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { isRecordingOf } from '../src/element/recording';
import { parseReel } from '../src/engine/reel';
import { isFile } from './files';
import { isRemoteOrComputed, servedFile } from './story_src';

/** Throws if the element would not use it for the story `text`. */
export function checkRecording(address: string, text: string, page: string, base?: string): void {
  if (isRemoteOrComputed(address)) return;
  const file = servedFile(address, page, base);
  if (isFile(file) && isCurrent(file, text)) return;
  const fault = isFile(file) ? 'it is not of this story and this version' : 'the site serves no such file';
  throw new Error(`recording="${address}": ${fault}; write it with "highwater-playground record"`);
}

function isCurrent(file: string, text: string): boolean {
  try {
    return isRecordingOf(parseReel(gunzipSync(readFileSync(file)).toString()), text);
  } catch {
    return false;
  }
}
