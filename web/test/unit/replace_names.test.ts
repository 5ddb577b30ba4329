import { expect, test } from 'vitest';
import { hasPastedNames } from '../../src/model/imported';
import { replaceNames } from '../../src/share/replace_names';

test('names are replaced even where they are words of the story language', () => {
  const story = (one: string, other: string, rack: string) => ({
    text: `cluster ids=1,2 racks=${rack},
given topic ${one}
given partition ${one}-1 replicas=1,2
given partition ${other}-0 replicas=1
restore
say answer "What if rack ${rack} crashes?" "1 partition: ${other}-0."
reassign plan ${one}-1=2,1
`,
    byHand: `produce ${one} partition=1\nexpect b1.${other}-0 leo=3`,
  });
  const { text, byHand } = story('partition', 'a.b-2', '1');
  const replaced = replaceNames({ text: `# Missing: a.b-2\n${text}`, byHand }, ['produce']);
  expect({ ...replaced, text: replaced.text.replace(/.*\n/, '') }).toEqual(story('topic1', 'topic2', 'rack1'));
  expect([text, replaced.text].map(hasPastedNames)).toEqual([true, false]);
});

test('a group is renamed, and so are the topics that it reads', () => {
  const acts = (group: string, one: string, other: string) =>
    `consumer m group.id=${group}\nsubscribe ${one} ${other} by=m\ngroups reset-offsets ${group} ${one} to=0`;
  const written = { text: 'given topic pay\ngiven topic ship', byHand: acts('billing', 'pay', 'ship') };
  expect(replaceNames(written, ['subscribe']).byHand).toBe(acts('group1', 'topic1', 'topic2'));
});
