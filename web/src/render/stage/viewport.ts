// What the page's stage asks the engine for. It reads a board in every frame of playback, so it asks for no more than
// it draws. Figures and exports read few boards, and take all that `viewportOf` gives.

import type { Viewport } from '../../engine/viewport';
import { type Frame, viewportOf } from '../../scene/frame';
import { modeOf } from '../../scene/mode';
import { isBriefProducer } from '../../scene/parts/clients';
import type { Grid } from '../../scene/parts/plan';
import { letteredPartitions } from '../../scene/parts/selection';
import { isSendButtonProducer } from '../../scene/replica';

/** The records of a log are requested in steps, so that a small resize needs no new board. Narrow logs show few. */
const RECORDS_STEP = { ofOneLog: 8, ofSeveral: 4 };

/** The count never falls below `before`, because each change costs a second board. */
export function recordsPerLog(frame: Frame, grids: readonly Grid[], before: number): number {
  const step = letteredPartitions(frame).length === 1 ? RECORDS_STEP.ofOneLog : RECORDS_STEP.ofSeveral;
  return Math.ceil(Math.max(before, ...grids.map(({ recordsNeeded }) => recordsNeeded)) / step) * step;
}

/** `hasContents` adds the values of records and the fields of messages, which only their tooltips show. */
export function stageViewport(frame: Frame, recordCount: number, hasContents: boolean): Viewport {
  const { board, picture } = frame;
  const isTape = picture === 'tape';
  const brief = board.producers.filter(
    ({ node, acks }) =>
      (isTape && acks === board.sending?.acks) || (!isSendButtonProducer(node) && isBriefProducer(frame, node)),
  );
  return {
    ...viewportOf(frame, letteredPartitions(frame), recordCount),
    // A message on a tape is only a dot.
    ...(isTape && { maxFields: 0, omitsUsualDelays: modeOf(frame).hasSlowNetwork }),
    briefProducers: brief.map(({ node }) => node),
    omitsContents: !hasContents,
  };
}
