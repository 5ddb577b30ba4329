// A link to a shipped story holds the story's hash, and the page shows a notice if the story no longer has that hash.
// These tests check that only edits which affect the run change the hash.

import { expect, it } from 'vitest';
import { linkHash } from '../../src/link/link_hash';
// @ts-expect-error: a script without types.
import { startEngine } from '../fixtures/engine_in_node.mjs';
import releasedHashes from '../fixtures/released_stories.json';

const engine = startEngine();
const storyHash = (text: string) => linkHash(engine, text);

// The # signs in the `produce` line are part of a key and a value; they do not start comments.
const story = '# About.\ncluster brokers=3\ntopic t\nbegin\nsay a "One."\nproduce t k#1 value="a # b"\nrun 1s\n';

// Each row: what is edited, the text to replace, and its replacement.
it.each([
  ['a comment', '# About.', '# About "this.\n\n# More.'],
  ['a comment after a command', 'run 1s', 'run   1s  # wait'],
  ['a caption', 'say a "One."', 'say b "Two." "More."\nfocus b1'],
  ['where playback stops for a caption', 'say a "One."', 'say a "One."\nshow until t-0 hw=1'],
  ['an expectation', 'run 1s', 'run 1s\nexpect t-0 hw=1'],
  ['a question', 'run 1s', 'ask q "Q?"\nanswer right A "t-0 hw=1" Why\nanswer wrong B "t-0 hw=0" If\nrun 1s\nreveal'],
  ['line ends', '\n', '\r\n'],
])('editing %s keeps the hash', (_, before, after) => {
  expect(storyHash(story.replaceAll(before, after))).toBe(storyHash(story));
});

it.each([
  ['run 1s', 'run 2s'],
  ['k#1', 'k#2'],
  ['a # b', 'a # c'],
  ['a # b', 'a  # b'],
  ['begin\n', ''],
])('changing %j to %j changes the hash', (before, after) => {
  expect(storyHash(story.replace(before, after))).not.toBe(storyHash(story));
});

/** A correction of the engine has needed other commands in these. `released_links.test.mjs` opens their links. */
const RESTAGED = [
  'slow_follower_cannot_become_leader',
  'without_broker_epochs_a_restarted_broker_joins_on_old_merits',
  'without_fencing_by_leader_epoch_a_follower_is_counted_and_then_truncates',
];

it('every story of version 0.1.0 still has the hash that its links hold, unless it was restaged', () => {
  const changed = Object.entries(releasedHashes).filter(([name, hash]) => storyHash(engine.storyText(name)) !== hash);
  expect(changed.map(([name]) => name).sort()).toEqual(RESTAGED);
});
