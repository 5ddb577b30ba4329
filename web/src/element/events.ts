// Dispatches the element's DOM events.

import type { State } from '../model/state';
import { type Trouble, troubleText } from '../text/trouble';

export class ElementEvents {
  readonly #host: HTMLElement;
  #lastPosition: number | null = null;
  #lastTrouble: State['trouble'] = null;

  constructor(host: HTMLElement) {
    this.#host = host;
  }

  /** A story is ready to be played. */
  ready(): void {
    this.#host.dispatchEvent(new Event('highwater-ready'));
  }

  /** Dispatches an event for each change since the last call. */
  update({ shown, trouble }: State): void {
    if (shown !== null && shown.position !== this.#lastPosition) {
      this.#lastPosition = shown.position;
      const { position, board, timeline } = shown;
      const caption = timeline.captions.findLast((caption) => caption.position <= position)?.id ?? null;
      this.#dispatch('highwater-position', { position, time: board.time - timeline.begin.time, caption });
    }
    if (trouble !== null && trouble !== this.#lastTrouble) this.trouble(trouble);
    this.#lastTrouble = trouble;
  }

  trouble(trouble: Trouble): void {
    const { title, text } = troubleText(trouble);
    this.#dispatch('highwater-trouble', { kind: trouble.kind, message: `${title} ${text}` });
  }

  #dispatch(name: string, detail: object): void {
    this.#host.dispatchEvent(new CustomEvent(name, { detail }));
  }
}
