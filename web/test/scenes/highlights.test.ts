// A caption highlights the same things in every language.

import { expect, it } from 'vitest';
import { chapters } from '../../src/engine/course';
import type { StoryRequest } from '../../src/model/store/story_opener';
import type { Shape } from '../../src/scene/shape';
import { nameOf, newStore, type Picture, picturesOf, shownRunOf, untilComputed } from './picture';

const STORIES = [
  'acks_0_1_and_all_wait_for_different_things',
  'old_leader_truncates_its_divergent_tail',
  'the_active_controller_crashes',
  'a_new_leader_does_not_rebalance_a_group',
  'read_committed_stops_at_the_last_stable_offset',
];
const requests: [string, StoryRequest][] = [
  ...STORIES.map((name): [string, StoryRequest] => [name, { name }]),
  ...(chapters[0]?.levels ?? []).map(({ name, text }): [string, StoryRequest] => [
    `the level ${name}`,
    { text: text ?? '', level: name },
  ]),
];

/** Each highlight, with the broker or the kind of client that it belongs to. */
function highlightsIn(shapes: readonly Shape[], owner = ''): string[] {
  return shapes.flatMap(({ part, look, paths = [], children = [], attributes }) => {
    const within = String(attributes?.['data-broker'] ?? attributes?.['data-kind'] ?? owner);
    const looks = [look, ...paths.map((path) => path.look)].filter((look) => /^(glow|ring|lit)/.test(look ?? ''));
    return [...looks.map((look) => `${look} of ${part} ${within}`), ...highlightsIn(children, within)];
  });
}

/** How many of the highlighted records fit into a row depends on the width of their labels. */
const highlightsOf = ({ shapes }: Picture) => [...new Set(highlightsIn(shapes))].sort();

it.each(requests)('%s', async (name, request) => {
  const store = newStore();
  store.open(request);
  await untilComputed(store);
  let count = 0;
  const compare = (step: string) => {
    const pictures = picturesOf(store);
    for (const picture of pictures) {
      const english = pictures.find(({ screen }) => screen === picture.screen) as Picture;
      expect(highlightsOf(picture), `${step}, ${nameOf(picture)}`).toEqual(highlightsOf(english));
      count += highlightsOf(picture).length;
    }
  };
  compare('at the start');
  for (const { id } of shownRunOf(store).timeline.captions) {
    store.send({ kind: 'at', at: id });
    compare(id);
  }
  const solution = store.read(({ session }) => session.challenge())?.solution;
  if (solution) {
    expect(store.act(solution)).toBeNull();
    compare('solved');
  }
  if (STORIES.includes(name)) expect(count).toBeGreaterThan(0);
  store.close();
});
