// Records an author's story, so that the element plays it without the engine.

import { recordSweep } from '../features/figures/sweep/record';
import { recordVerbs } from '../features/figures/verbs/record';
import { figureViewport, recordedPositions } from '../features/shared/figure_positions';
import { atOnce } from '../features/shared/sliced_work';
import { packed } from '../record/packed.mjs';
import { explainedFrame, packedVerbs, recording } from '../record/recording.mjs';
import { sourceOf } from '../src/element/recording';
import type { Engine } from '../src/engine/engine';
import { englishWords } from '../src/text/words';

/** The content of a recording's file. */
export const recordStory = (engine: Engine, text: string, options = { isFigure: false }): Uint8Array =>
  packed(recordingOf(engine, text, options));

/**
 * A figure's recording leaves out the event log and the answers of *Why*; any other needs the message catalog to be
 * loaded. Throws if the story fails or is too long.
 */
export function recordingOf(engine: Engine, text: string, { isFigure }: { isFigure: boolean }): object {
  const source = sourceOf(text);
  const session = engine.open(source);
  const words = englishWords.withClients(session.timeline(0).clients);
  const frameAt = (position: number, partitions: string[]) =>
    isFigure
      ? { board: session.board(position, figureViewport(partitions)), why: {}, lines: [] }
      : explainedFrame(session, position, partitions, words.say);
  try {
    const sweep = recordSweep(engine, source) ?? undefined;
    const recorded = atOnce(recordVerbs(engine, source));
    const verbs = recorded ? packedVerbs(recorded) : undefined;
    // Such a figure shows only the boards of its sweep or its verbs.
    const onlyBegin = () => [session.timeline(0).begin.position];
    const reel = recording(session, isFigure && (sweep || verbs) ? onlyBegin : recordedPositions, frameAt);
    return { engine: engine.engineVersion(), source, sweep, verbs, kinds: engine.momentKinds(), ...reel };
  } finally {
    session.free();
  }
}
