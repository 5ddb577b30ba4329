// Texts of an exported picture, and of Share → Picture.

import { clock, plural } from './quantity';

export const pictureWords = {
  foot: (story: string, time: number) => `${story} · at ${clock(time)} s · Highwater`,
  title: (story: string, time: number, headline: string | null) =>
    headline === null ? `${story}, at ${clock(time)} s` : `${story}, at ${clock(time)} s: ${headline}`,
  atTheEnd: (outcome: string) => `In the end: ${outcome}`,
  many: (partitions: number, brokers: number) => `${partitions} partitions on ${plural(brokers, 'broker')}.`,
} as const;

/** Errors for an export that exceeds a limit. */
export const pictureLimits = {
  stills: (most: number) =>
    `An SVG or PNG shows at most ${most} captions, and this interval has more. Choose a shorter one.`,
  seconds: (seconds: number, most: number) =>
    `The GIF would play for ${seconds} s, and the limit is ${most} s. Choose a shorter interval or a higher speed.`,
  pixels: (width: number, height: number, millions: number) =>
    `The picture would have ${width} × ${height} pixels, and the limit is ${millions} million. An SVG has no such limit.`,
} as const;

export const pictureTabWords = {
  extent: 'What to show',
  moment: 'This moment',
  interval: 'An interval',
  dark: 'Dark background',
  speed: 'Speed of the GIF',
  length: (seconds: number, most: number) =>
    `The GIF plays for ${seconds} s; the limit is ${most} s. SVG and PNG show one picture for each caption.`,
  backwards: 'The interval ends before it begins.',
  download: (format: string) => `Download ${format}`,
  animate: 'Animated GIF …',
  loading: 'Loading the encoder …',
  making: 'Making the file',
  stop: 'Stop',
  stopped: 'Stopped.',
  saved: (name: string, kilobytes: number) => `Downloaded ${name}, ${kilobytes} KB.`,
  notLoaded: 'The encoder could not be loaded. Try again.',
  failed: 'The browser could not draw the picture. SVG works without that.',
} as const;
