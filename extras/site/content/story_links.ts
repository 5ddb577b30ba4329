// A story file that the manual links to has no page of its own, so it gets an ordinary shared link.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { writeLink } from '../../../web/src/link/link';
import { openingPlace } from '../../../web/src/model/run/opening_place';
import type { LinkContent } from '../../../web/src/model/saved/link_content';
import { engine, withRun } from './play';

/** The link to the moment after the story's set-up. */
const contentOf = (text: string): LinkContent =>
  withRun(text, (run) => {
    const place = openingPlace(run);
    const { outcome, back } = run.outcomeAt(place);
    const at = { time: place.time - run.timeline.begin.time, back, caption: null };
    const view = { selected: null, openPartition: null, pace: null, idleMessages: false, diskLayer: false };
    return { engine: engine.engineVersion(), outcome, story: { text }, byHand: '', at, ...view };
  });

/** Writes each file's link (`#v1.…`) by its path. */
export async function writeStoryLinks(folder: string, files: string[]): Promise<void> {
  const entry = async (file: string) => [file, await writeLink(contentOf(readFileSync(file, 'utf8')))];
  writeFileSync(join(folder, 'links.json'), JSON.stringify(Object.fromEntries(await Promise.all(files.map(entry)))));
}
