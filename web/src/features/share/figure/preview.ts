// The preview of Share → Figure, which is the element itself. A changed story is played by a second element, out of
// sight, which then takes the place of the first. So the picture neither blinks nor jumps while the writer types.

/** What the preview needs of the element, whose class is in a later layer. */
type FigureElement = HTMLElement & { seek(caption: string): void; pause(): void };

export class FigurePreview {
  readonly container = Object.assign(document.createElement('div'), { className: 'share-figure-stack' });
  /** The id of the caption that is shown, or that the writer has asked for. */
  caption: string | null = null;
  #story = '';
  #newest: FigureElement | null = null;
  #timer: ReturnType<typeof setTimeout> | undefined;

  /** `onCaptionChange` is called when the writer has dragged the preview to another caption. */
  constructor(
    private readonly lang: string,
    private readonly onCaptionChange: () => void,
  ) {}

  /** Plays this story, once it has not changed for `delayMs`. */
  show(story: string, delayMs: number): void {
    if (story === this.#story) return;
    this.#story = story;
    this.stop();
    if (delayMs === 0 || this.#newest === null) this.#replace();
    else this.#timer = setTimeout(() => this.#replace(), delayMs);
  }

  goTo(caption: string): void {
    this.caption = caption;
    this.#newest?.seek(caption);
  }

  stop(): void {
    clearTimeout(this.#timer);
  }

  #replace(): void {
    const element = document.createElement('highwater-playground') as FigureElement;
    Object.assign(element, { controls: 'figure', lang: this.lang });
    const story = { className: 'language-highwater', textContent: this.#story, hidden: true };
    element.append(Object.assign(document.createElement('pre'), story));
    const takeOver = () => {
      while (element.previousElementSibling) element.previousElementSibling.remove();
      if (this.caption !== null) element.seek(this.caption);
    };
    for (const event of ['highwater-ready', 'highwater-trouble']) element.addEventListener(event, takeOver);
    element.addEventListener('highwater-position', (event) => {
      const { caption } = (event as CustomEvent<{ caption: string | null }>).detail;
      if (caption === this.caption || !element.matches(':focus-within, :hover')) return;
      this.caption = caption;
      this.onCaptionChange();
    });
    this.#newest = element;
    this.container.append(element);
    // A call makes it load, even if it has been scrolled out of view.
    element.pause();
  }
}
