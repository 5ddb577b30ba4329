// Texts of an exported picture, and of the Picture tab of the Share dialog. `story` is the story's title; `time` is in
// µs.

import { formatSeconds, plural } from './quantity';

export const pictureWords = {
  footer: (story: string, time: number) => `${story} · at ${formatSeconds(time)} s · Highwater`,
  /** The SVG's `<title>`. `headline` is the heading of the caption in the picture, or null if there is no caption. */
  title: (story: string, time: number, headline: string | null) =>
    headline === null ? `${story}, at ${formatSeconds(time)} s` : `${story}, at ${formatSeconds(time)} s: ${headline}`,
  outcome: (outcome: string) => `In the end: ${outcome}`,
  clusterSize: (partitions: number, brokers: number) => `${partitions} partitions on ${plural(brokers, 'broker')}.`,
} as const;

/** Errors for an export that exceeds a limit. `most` is that limit; `millions` is the limit in millions of pixels. */
export const pictureLimits = {
  tooManyCaptions: (most: number) =>
    `An SVG or PNG shows at most ${most} captions, and this interval has more. Choose a shorter one.`,
  gifTooLong: (seconds: number, most: number) =>
    `The GIF would play for ${seconds} s, and the limit is ${most} s. Choose a shorter interval or a higher speed.`,
  tooManyPixels: (width: number, height: number, millions: number) =>
    `The picture would have ${width} × ${height} pixels, and the limit is ${millions} million. An SVG has no such limit.`,
} as const;

export const pictureTabWords = {
  extent: 'What to show',
  moment: 'This moment',
  interval: 'An interval',
  dark: 'Dark background',
  speed: 'Speed of the GIF',
  gifDuration: (seconds: number, most: number) =>
    `The GIF plays for ${seconds} s; the limit is ${most} s. SVG and PNG show one picture for each caption.`,
  intervalReversed: 'The interval ends before it begins.',
  download: (format: string) => `Download ${format}`,
  downloadGif: 'Animated GIF …',
  loading: 'Loading the encoder …',
  encoding: 'Making the file',
  stop: 'Stop',
  stopped: 'Stopped.',
  saved: (name: string, kilobytes: number) => `Downloaded ${name}, ${kilobytes} KB.`,
  encoderNotLoaded: 'The encoder could not be loaded. Try again.',
  /** For a PNG or GIF the browser must draw the picture on a canvas, which can fail. An SVG needs no canvas. */
  failed: 'The browser could not draw the picture. SVG works without that.',
} as const;
