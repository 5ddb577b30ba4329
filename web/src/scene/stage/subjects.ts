// What the caption speaks of. The stage lights what the headline names, and shows epochs, racks, disks and the controller only
// while a sentence mentions them. This reads the words, so it works for anybody's story.

import type { Frame } from '../frame';

const patterns = {
  fetch: /\bfetch|\basks?\b/i,
  flag: /high watermark|committed|\bsafe\b/i,
  isr: /\bISR\b|\bELR\b|in.sync/i,
  followers: /\bfollowers\b/i,
  producer: /producer|\bsends?\b|acks=/i,
  consumer: /consumer|\breader/i,
  controller: /controller/i,
  epoch: /epoch/i,
  rack: /\brack/i,
  disk: /flush|page cache|power/i,
  preferred: /preferred/i,
  saved: /\bsave/i,
};

type Subject = keyof typeof patterns;

export interface Subjects {
  lights(subject: Subject): boolean;
  mentions(subject: Subject): boolean;
  /** A process, by its name in the story and its name on the stage. */
  names(node: string, name: string): boolean;
}

export function subjectsOf({ caption, focus }: Frame): Subjects {
  const headline = caption?.headline ?? '';
  const all = `${headline} ${caption?.text ?? ''}`;
  const words = (text: string) => ` ${text.toLowerCase().replace(/\W+/g, ' ')} `;
  return {
    lights: (subject) => patterns[subject].test(headline),
    mentions: (subject) => patterns[subject].test(all),
    names: (node, name) => focus.includes(node) || words(headline).includes(words(name)),
  };
}
