// What the site knows from playing the stories. main.ts writes it as JSON, and the pages are made from that.

import type { ConfigListing } from '../../web/src/engine/view';

/** The stage at one moment, as inline SVG that takes the page's colours. */
export interface Still {
  wide: string;
  /** Laid out for a phone. */
  narrow: string;
  /** In words, for screen readers. */
  description: string;
}

export interface Step {
  /** The caption's id. */
  id: string;
  headline: string;
  text: string;
  still: Still;
}

export interface PlayedStory {
  name: string;
  text: string;
  /** The names in capitals, such as errors, in the messages that are sent while it plays. */
  namesInTraffic: string[];
  /** By the code of each language. */
  steps: Record<string, Step[]>;
}

/** What a figure of the essay shows without scripts. The still is of the caption that `isShown`. */
export interface Figure {
  still: Still;
  captions: { headline: string; text: string; isShown: boolean }[];
}

/** By the code of each language, and then by name. */
export type Figures = Record<string, Record<string, Figure>>;

export interface Content {
  /** CSS with the element's colours and fonts. */
  tokens: string;
  settings: ConfigListing[];
  stories: PlayedStory[];
  /** The first picture of index.html, in English. */
  freePlay: Step;
}
