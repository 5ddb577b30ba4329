// What the entry script and the scripts that it mounts know of each other.

import type { StartedDownloads } from '../engine/early_download';
import type { ReelFiles } from '../engine/reel_files';
import type { Intent } from '../model/store/intent';
import type { PrefetchedFiles } from './loader';
import type { Retries } from './retries';

/** What the entry script passes in. Importing these instead would make the bundler split off another file. */
export interface EntryScript {
  reelFiles: ReelFiles;
  prefetched: PrefetchedFiles;
  startedDownloads: StartedDownloads;
  opensFreePlay(host: HTMLElement): boolean;
  reservedRoom(host: HTMLElement, isFigure: boolean): HTMLElement | null;
  Retries: typeof Retries;
}

/** The playground or a figure. The first four are the element's properties of the same names. */
export interface MountedElement {
  readonly position: number | undefined;
  readonly digest?: string | undefined;
  readonly text: string | undefined;
  readonly playing: 'forwards' | 'backwards' | undefined;
  /** Opens the story again, after an attribute has changed. */
  open(): void;
  /** Draws again, after the attribute `controls` has changed. */
  draw?(): void;
  send(intent: Intent): void;
  unmount(): void;
}
