// Plays stories in the engine of the last build.

import { readFileSync } from 'node:fs';
import * as glue from '../../../web/engine/glue.js';
import { RunCamera } from '../../../web/features/share/picture/camera';
import type { Engine } from '../../../web/src/engine/engine';
import { withStories } from '../../../web/src/engine/stories';
import { shippedStories } from '../../../web/src/engine/story_texts';
import { Run } from '../../../web/src/model/run/run';
import type { Frame } from '../../../web/src/scene/frame';
import type { Place } from '../../../web/types/view';

/** Routine traffic, such as heartbeats, does not count. */
const MAX_MESSAGES = 5000;

glue.initSync({ module: readFileSync('web/engine/engine_bg.wasm') });

export const { checkStory } = glue;
export const engine: Engine = withStories(glue, () => shippedStories);

/** Returns what `work` makes of a story's run. A frame is the input of drawing the stage. */
export function withRun<T>(text: string, work: (run: Run, frameAt: (place: Place) => Frame) => T): T {
  const run = new Run(engine, text);
  const camera = new RunCamera(engine, run, '');
  try {
    return work(run, (place) => camera.shot(place).panes[0]?.frame as Frame);
  } finally {
    run.free();
  }
}

/** The names in capitals, such as errors, in the messages that are sent while a story plays. */
export function namesInTraffic({ session, timeline }: Run): string[] {
  // The page's type of a session leaves out this method, which the page does not call.
  const whole = session as unknown as glue.Session;
  const traffic = whole.traceMessages(timeline.begin.position, timeline.end.position, false, MAX_MESSAGES);
  return [...new Set(JSON.stringify(traffic).match(/\b[A-Z]+_[A-Z_]+\b/g))];
}
