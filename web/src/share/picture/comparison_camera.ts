// Captures two compared runs side by side for export. Their shared time line has no steps, so the time serves as the position.

import type { Mark } from '../../engine/view';
import { emptyViewport, type Viewport } from '../../engine/viewport';
import type { Comparison } from '../../model/comparison';
import type { PlaybackSchedule, SchedulePoint } from '../../model/schedule';
import type { Shown, State } from '../../model/state';
import { frameOf } from '../../scene/frame';
import { say } from '../../text/messages';
import { pictureWords } from '../../text/picture';
import { type Camera, type Interval, viewportFor } from './camera';
import type { Shot } from './picture';

const markAt = (time: number): Mark => ({ position: time, time });

export class ComparisonCamera implements Camera {
  readonly #viewports: Viewport[] = [];

  constructor(
    readonly comparison: Comparison,
    readonly state: State,
    readonly story: string,
  ) {}

  interval(from: number, to: number): Interval {
    return { from: markAt(from), to: markAt(to) };
  }

  scheduleUpTo(): PlaybackSchedule {
    return this.comparison.schedule;
  }

  positionOf({ time }: SchedulePoint): number {
    return time;
  }

  /** The two ends of the interval, and the first difference between the runs if it lies between them. */
  stills({ from, to }: Interval): Mark[] {
    const times = new Set([from.time, this.comparison.report.differenceTime ?? to.time, to.time]);
    return [...times].filter((time) => time >= from.time && time <= to.time).map(markAt);
  }

  /** Both runs at one time. A side's board is requested again if its stage needs other logs than the last shot did. */
  shot({ time }: Mark, animates = false): Shot {
    const { comparison, state } = this;
    const { headline, summary, sides } = comparison.report;
    const neutralState = {
      ...state,
      selected: null,
      skipping: null,
      openedAtSetUp: false,
      openPartition: comparison.partition,
    };
    const panes = sides.map(({ label, outcome, harmed }, side) => {
      const frameWith = (viewport: Viewport) =>
        frameOf(neutralState, comparison.shownAt(side, time, viewport, state.shown as Shown));
      const lastViewport = this.#viewports[side] ?? emptyViewport;
      const first = frameWith(lastViewport);
      const viewport = viewportFor(first);
      const isSame = JSON.stringify(viewport) === JSON.stringify(lastViewport);
      this.#viewports[side] = isSame ? lastViewport : viewport;
      return {
        frame: { ...(isSame ? first : frameWith(viewport)), animates },
        hasOverview: false,
        label: { headline: say(label), text: pictureWords.atTheEnd(say(outcome)), warns: harmed },
      };
    });
    return { story: this.story, caption: { headline: say(headline), text: say(summary) }, panes };
  }
}
