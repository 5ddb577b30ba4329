// Makes the link to what is on screen.

import type { Engine } from '../engine/engine';
import { captionMarking } from '../engine/timeline';
import type { LinkContent, LinkedStory } from '../model/link_content';
import type { Run } from '../model/run';
import type { State } from '../model/state';
import type { Store } from '../model/store';
import { writeLink } from './link';
import { TIME } from './link_v1';
import { PACKED } from './packed';
import { storyHash } from './story_hash';

/** Null if there is no run, or if the link would exceed the size that can be read back. */
export async function makeLink(store: Store): Promise<string | null> {
  return encodeIfShort(store.read((run, state) => linkedOf(run, state, store.engine)));
}

/** A link that reproduces a panic of the engine: the run so far, plus the call that failed. */
export async function makeFaultLink(store: Store): Promise<string | null> {
  const call = store.failedCall;
  const linked = store.read((run, state) => {
    const linked = linkedOf(run, state, store.engine);
    if (linked === null || call === null) return linked;
    const at = { ...linked.at, caption: null };
    if ('line' in call) return { ...linked, at, byHand: run.byHandWith(call) };
    return {
      ...linked,
      at: { ...at, time: Math.min(TIME, Math.floor(call.until) - run.timeline.begin.time), back: 0 },
    };
  });
  return encodeIfShort(linked);
}

async function encodeIfShort(linked: LinkContent | null): Promise<string | null> {
  const link = linked && (await writeLink(linked));
  return link !== null && link.length <= PACKED ? link : null;
}

export function linkedOf(run: Run, state: State, engine: Engine): LinkContent | null {
  const { shown, selected, openPartition, pace, idleMessages, diskLayer, whatIf } = state;
  if (shown === null) return null;
  const { position, timeline } = shown;
  const { outcome, back } = run.outcomeAt(shown);
  return {
    engine: engine.engineVersion(),
    outcome,
    story: linkedStory(run, state, engine),
    byHand: run.byHand(),
    at: {
      time: Math.floor(shown.time) - timeline.begin.time,
      back,
      caption: captionMarking(timeline, position)?.id ?? null,
    },
    selected,
    openPartition,
    pace: pace.kind === 'event' && pace.speed === 1 ? null : pace,
    idleMessages,
    diskLayer,
    ...(whatIf?.change && typeof whatIf.time === 'number' && { whatIf: { change: whatIf.change, time: whatIf.time } }),
  };
}

/** An unchanged shipped story is linked by name, any other by its text. */
function linkedStory({ story }: Run, state: State, engine: Engine): LinkedStory {
  const listing = state.stories.find(({ name }) => name === state.story?.name);
  const isListed = listing !== undefined && engine.storyText(listing.name) === story;
  return isListed ? { name: listing.name, hash: storyHash(story) } : { text: story };
}
