// The height of an embed's stage, and the place of its rows. They suit all pictures so far, and those that are known to
// come, so that no step moves a broker or the text below the embed.

import type { Frame } from '../../scene/frame';
import type { RowPlaces } from '../../scene/parts/sizes';
import type { StageHeights } from '../../scene/parts/stage_frame';

/** What a frame has of another moment of the same run. */
export type OtherMoment = Pick<Frame, 'board' | 'time' | 'caption' | 'focus' | 'picture'>;

/** The heights that one picture asks for. Tapes, tiles and logs have rows of different kinds. */
export type Wish = Pick<StageHeights, 'preferred' | 'rows'> & Pick<Frame, 'picture'>;

const endOf = ({ top, height, count }: RowPlaces) => top + count * height;

export class HeldHeight {
  #key = '';
  /** By picture and number of rows: the largest rows, and the most that has to follow them. */
  readonly #largest = new Map<string, { rows: RowPlaces; below: number }>();

  constructor(private readonly moments: readonly OtherMoment[]) {}

  /** It starts afresh when `key` changes, which names all that the reader or the page has changed. */
  fit(wish: Wish, key: string, wishAt: (moment: OtherMoment) => Wish): { height: number; rows: RowPlaces } {
    if (key !== this.#key) {
      this.#key = key;
      this.#largest.clear();
      for (const moment of this.moments) this.#include(wishAt(moment), /* isShown */ false);
    }
    const rows = this.#include(wish, /* isShown */ true);
    const heights = [...this.#largest.values()].map(({ rows, below }) => endOf(rows) + below);
    return { height: Math.round(Math.max(...heights)), rows };
  }

  #include({ picture, preferred, rows: own }: Wish, isShown: boolean): RowPlaces {
    const kind = `${picture} ${own.count}`;
    const { rows: held, below } = this.#largest.get(kind) ?? { rows: own, below: 0 };
    const rows = { ...own, top: Math.max(held.top, own.top), height: Math.max(held.height, own.height) };
    // A stage that is on screen grows only for what its cards need.
    const spare = isShown && this.#largest.has(kind) ? own.spare : 0;
    this.#largest.set(kind, { rows, below: Math.max(below, preferred - endOf(own) - spare) });
    return rows;
  }
}
