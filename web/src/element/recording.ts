// Loads the recording that the element's attribute `recording` names. `highwater-playground record` writes such files.

import { version } from '../../../package.json';
import { withTimeout } from '../engine/download';
import { parseReel, type Recording } from '../engine/reel';
import { unindented } from './inline_story';
import { storyAddresses } from './story_address';

/** The engine plays the story if its recording takes longer than this. */
const TIMEOUT_MS = 10_000;

/** What a recording is made from: the story without its indentation, and without the output after a line `---`. */
export const sourceOf = (text: string): string => unindented(text.replace(/^[ \t]*---[ \t]*$[\s\S]*/m, ''));

export const isRecordingOf = ({ engine, source }: Recording, text: string): boolean =>
  engine === version && source === sourceOf(text);

/**
 * Null without the attribute. Also null if the file is missing, or was made from another text or by another version:
 * the story then needs the engine, and the console says why. Never rejects.
 */
export async function loadRecording(element: HTMLElement, text: string): Promise<Recording | null> {
  const given = element.getAttribute('recording');
  if (!given) return null;
  let reason = 'could not be loaded';
  for (const address of storyAddresses(given, location.pathname)) {
    const recording = await withTimeout(address, fetchRecording(address), TIMEOUT_MS).catch(() => null);
    if (recording !== null && isRecordingOf(recording, text)) return recording;
    if (recording !== null) reason = 'is out of date';
  }
  console.warn(`The recording ${given} ${reason}. Write it with "highwater-playground record".`, element);
  return null;
}

async function fetchRecording(address: string): Promise<Recording> {
  const { body } = await fetch(address);
  return parseReel(await new Response(body?.pipeThrough(new DecompressionStream('gzip'))).text());
}
