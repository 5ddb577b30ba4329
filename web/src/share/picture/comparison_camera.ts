// Takes shots of two runs side by side. On their shared time line a position is a time.

import type { Seen } from '../../engine/engine';
import { nothingSeen } from '../../engine/sight';
import type { Mark } from '../../engine/view';
import type { Comparison } from '../../model/comparison';
import type { Course, Place } from '../../model/course';
import type { Shown, State } from '../../model/state';
import { frameOf } from '../../scene/frame';
import { say } from '../../text/messages';
import { pictureWords } from '../../text/picture';
import { type Camera, type Interval, sightFor } from './camera';
import type { Shot } from './picture';

const markAt = (time: number): Mark => ({ position: time, time });

export class ComparisonCamera implements Camera {
  readonly #sights: Seen[] = [];

  constructor(
    readonly comparison: Comparison,
    readonly state: State,
    readonly story: string,
  ) {}

  interval(from: number, to: number): Interval {
    return { from: markAt(from), to: markAt(to) };
  }

  courseUpTo(): Course {
    return this.comparison.course;
  }

  positionOf({ time }: Place): number {
    return time;
  }

  /** The two ends, and between them where the runs first differ. */
  stills({ from, to }: Interval): Mark[] {
    const times = new Set([from.time, this.comparison.report.differenceTime ?? to.time, to.time]);
    return [...times].filter((time) => time >= from.time && time <= to.time).map(markAt);
  }

  shot({ time }: Mark, glides = false): Shot {
    const { comparison, state } = this;
    const { headline, summary, sides } = comparison.report;
    const plain = {
      ...state,
      selected: null,
      passing: null,
      openedAtSetUp: false,
      openPartition: comparison.partition,
    };
    const panes = sides.map(({ label, outcome, harmed }, side) => {
      const frameWith = (sight: Seen) => frameOf(plain, comparison.shownAt(side, time, sight, state.shown as Shown));
      const known = this.#sights[side] ?? nothingSeen;
      const first = frameWith(known);
      const sight = sightFor(first);
      const isSame = JSON.stringify(sight) === JSON.stringify(known);
      this.#sights[side] = isSame ? known : sight;
      return {
        frame: { ...(isSame ? first : frameWith(sight)), glides },
        hasOverview: false,
        label: { headline: say(label), text: pictureWords.atTheEnd(say(outcome)), warns: harmed },
      };
    });
    return { story: this.story, caption: { headline: say(headline), text: say(summary) }, panes };
  }
}
