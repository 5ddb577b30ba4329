// The custom element. Until it scrolls into view it loads nothing but this file, and shows its fallback content.

import { mainScriptRuns, requestEngine, startedDownloads } from '../engine/early_download';
import { stored } from '../engine/stored';
import type { Intent } from '../model/intent';
import type { Mounted } from './mounted';
import { translatedScripts } from './translated_scripts';

/** Attributes that the page's address can set. */
const inAddress = ['story', 'at', 'controls', 'theme', 'learn'] as const;

/** After this long (ms) the element says that it is loading. */
const SLOW_MS = 2_000;

/** Server-side rendering has no `HTMLElement`, but must be able to import this script. */
const Base = globalThis.HTMLElement ?? (class {} as typeof HTMLElement);

/** Our own page opens in free play, unless its address asks for something. Any other element waits at the first story. */
const opensFreePlay = (host: HTMLElement) => host.matches('[data-free-play]:not([story],[at],[controls])');

/** The usual marks of an element with a story of its own, whose first picture needs the engine. */
const OWN_STORY = '[src], [learn], :has([type="text/x-highwater"], .language-highwater, .highlight-highwater)';

/** Undefined for English, and for a language without a translation. */
const scriptsFor = (lang: string | null) => translatedScripts[`${lang}`.slice(0, 2).toLowerCase()];

export class HighwaterPlayground extends Base {
  static readonly observedAttributes = ['story', 'src', 'at', 'controls', 'link', 'what-if', 'lang', 'learn'];

  declare story: string | null;
  declare src: string | null;
  declare at: string | null;
  declare controls: string | null;
  declare theme: string | null;
  declare learn: string | null;

  readonly #seen = new IntersectionObserver((entries) => {
    if (entries.some(({ isIntersecting }) => isIntersecting)) void this.#show();
  });
  #mounted: Mounted | null = null;
  #wanted = false;
  /** Stands below the fallback while the main script is slow or missing. */
  #notice: HTMLElement | undefined;
  /** Method calls made before the element was mounted. */
  #early: Intent[] = [];

  connectedCallback(): void {
    if (this.hasAttribute('fragment')) this.#readAddress();
    this.#stand();
    this.#seen.observe(this);
    this.addEventListener('click', this.#clicked);
  }

  disconnectedCallback(): void {
    this.#seen.disconnect();
    this.removeEventListener('click', this.#clicked);
    this.#stop();
    this.#early = [];
  }

  #stop(): void {
    this.#wanted = false;
    this.#mounted?.unmount();
    this.#mounted = null;
  }

  attributeChangedCallback(name: string, before: string | null, now: string | null): void {
    if (before === now) return;
    if (name !== 'lang') this.#mounted?.attributeChanged(name);
    else if (this.#wanted && scriptsFor(before) !== scriptsFor(now)) {
      // Each language has its own scripts, so the element starts again.
      this.#stop();
      void this.#show();
    }
  }

  /** Steps applied since the run began, at the moment shown; nothing before there is a picture. */
  get position(): number | undefined {
    return this.#mounted?.position;
  }

  /**
   * Digest of the whole state at the moment shown: 16 hex digits, the same wherever the same story is at that position;
   * nothing before the engine is there.
   */
  get digest(): string | undefined {
    return this.#mounted?.digest;
  }

  /** The run as story text, with what was done by hand. */
  get text(): string | undefined {
    return this.#mounted?.text;
  }

  /** The link to open: the attribute `link`, or with `fragment` the one in the page's address. */
  get link(): string | null {
    const given = this.getAttribute('link');
    if (given) return given;
    // Other fragments belong to the host page.
    return this.hasAttribute('fragment') && /^#v\d/i.test(location.hash) ? location.hash : null;
  }

  set link(link: string | null) {
    if (link === null) this.removeAttribute('link');
    else this.setAttribute('link', link);
  }

  /** The direction of play; undefined while paused. */
  get playing(): 'forwards' | 'backwards' | undefined {
    return this.#mounted?.playing;
  }

  play(direction: 'forwards' | 'backwards' = 'forwards'): void {
    this.#send({ want: 'play', direction });
  }

  pause(): void {
    this.#send({ want: 'pause' });
  }

  /** One position on, or back. */
  step(by: 1 | -1 = 1): void {
    this.#send({ want: 'step', by });
  }

  /** Goes to a position, or to a place written as in the attribute `at`. */
  seek(place: number | string): void {
    this.#send(typeof place === 'number' ? { want: 'go', position: place } : { want: 'at', at: place });
  }

  #send(intent: Intent): void {
    if (this.#mounted !== null) {
      this.#mounted.send(intent);
      return;
    }
    this.#early.push(intent);
    void this.#show();
  }

  /** Makes the element a block. An inline element around blocks has no box, and would never be reported as visible. */
  #stand(): void {
    if (this.shadowRoot !== null) return;
    const style = new CSSStyleSheet();
    style.replaceSync(':host{display:block}:host([hidden]){display:none}');
    const root = this.attachShadow({ mode: 'open' });
    root.adoptedStyleSheets = [style];
    root.append(document.createElement('slot'));
  }

  /** Copies query parameters to attributes, so that a plain iframe can choose a story. */
  #readAddress(): void {
    const said = new URLSearchParams(location.search);
    for (const name of [...inAddress, 'lang']) {
      const value = said.get(name);
      if (value !== null && (name === 'lang' || !this.hasAttribute(name))) this.setAttribute(name, value);
    }
  }

  readonly #clicked = () => void this.#show();

  async #show(): Promise<void> {
    if (this.#wanted || !this.isConnected) return;
    this.#wanted = true;
    this.#seen.disconnect();
    // Fetch the reel while the main script is loading.
    const story = opensFreePlay(this) ? 'free_play' : this.getAttribute('story') || stored.first;
    const isOwn = this.matches('[src], :has(pre, script)');
    const coming = isOwn || this.link !== null ? null : { story, reel: stored.fetch(`${story}.reel`) };
    if (this.link === null && this.matches(OWN_STORY)) requestEngine();
    this.#notice?.remove();
    const slow = setTimeout(() => this.#say('status', 'Loading the playground …'), SLOW_MS);
    const scripts = scriptsFor(this.lang);
    const main = await (scripts?.() ?? import('./mounted')).catch(() => null);
    clearTimeout(slow);
    this.#notice?.remove();
    if (!this.#wanted || !this.isConnected || this.#mounted !== null || scripts !== scriptsFor(this.lang)) return;
    if (main === null) return this.#fail();
    mainScriptRuns();
    this.#mounted = main.mount(this, { stored, startedDownloads, opensFreePlay }, coming);
    for (const intent of this.#early.splice(0)) this.#mounted.send(intent);
  }

  /** Any click on the element tries again, so the button needs no listener. */
  #fail(): void {
    this.#wanted = false;
    const message = "The playground's main script could not be loaded.";
    const button = Object.assign(document.createElement('button'), { textContent: 'Try again' });
    this.#say('alert', `${message} `, button);
    this.dispatchEvent(new CustomEvent('highwater-trouble', { detail: { kind: 'engine-did-not-load', message } }));
  }

  #say(role: string, ...content: (string | Node)[]): void {
    this.#notice = document.createElement('p');
    this.#notice.setAttribute('role', role);
    this.#notice.append(...content);
    this.shadowRoot?.append(this.#notice);
  }
}

// Attributes that are properties as well.
for (const name of [...inAddress, 'src']) {
  Object.defineProperty(HighwaterPlayground.prototype, name, {
    enumerable: true,
    configurable: true,
    get(this: HighwaterPlayground) {
      return this.getAttribute(name);
    },
    set(this: HighwaterPlayground, value: string | null | undefined) {
      if (value == null) this.removeAttribute(name);
      else this.setAttribute(name, value);
    },
  });
}
