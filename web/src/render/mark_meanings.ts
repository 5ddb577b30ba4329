// What each mark of the stage means, in the words of the legend. A mark is found by the classes that the painter gives
// its part and its look.

import { legendLabels } from '../text/labels/legend';
import type { Words } from '../text/words';

/** Pairs of a selector and a meaning. The first that matches a node decides. */
function meaningsBySelector(words: Words): [string, string][] {
  const { meanings, marks, tapes } = legendLabels(words);
  const entries = (['safe', 'waiting', 'atRisk', 'lost'] as const).map((state): [string, string] => [
    `.st-legend-entry[data-state="${state}"] > *`,
    tapes[state],
  ]);
  return [
    ...entries,
    ['.st-lost', tapes.lost],
    ['.st-stalled', tapes.stalled],
    ['.st-told', tapes.told],
    ['.st-record.look-atRisk', meanings.atRisk],
    ['.st-record.look-committed', meanings.safe],
    ['.st-record.look-uncommitted', meanings.unsafe],
    ['.st-record.look-lost', meanings.lost],
    ['.st-record.look-diverging', meanings.diverging],
    ['.st-stopped', meanings.rejected],
    ['.st-water, .st-watermark, .st-water-label', meanings.water],
    ['.st-next, .st-fetch, .st-parked', meanings.fetch],
    ['.st-token.look-eligible', meanings.eligible],
    ['.st-isr, .st-isr > *', meanings.isr],
    ['.st-hole', meanings.hole],
    ['.st-fold', meanings.fold],
    ['.st-chip', marks.chip],
    ['.st-offset', marks.offset],
    ['.st-own-watermark', marks.ownWatermark],
    ['.st-stable, .st-held', marks.stable],
    ['.st-mark', marks.position],
    ['.st-truncated', marks.truncated],
    ['.st-tally, .st-count', marks.tally],
    ['.path-target', marks.fetchArrow],
    ['.path-wire', marks.arrow],
    ['.path-faultyWire', marks.faultyArrow],
  ];
}

/** Undefined for a node that is no mark, or that has a tooltip of its own with all there is to say. */
export const meaningOf = (words: Words, node: Element): string | undefined =>
  meaningsBySelector(words).find(([selector]) => node.matches(selector))?.[1];
