// Branches (the alternative runs left by acting in the past): when they arise, their names, switching between them, and that none is lost.

import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { Branch } from '../../src/model/branch';
import { Store } from '../../src/model/store';
import { type Faults, fakeHost, firstPosition } from '../fixtures/fake_engine';

let frames: ((now: number) => void)[] = [];

beforeEach(() => {
  frames = [];
  vi.stubGlobal('requestAnimationFrame', (work: (now: number) => void) => frames.push(work));
  vi.stubGlobal('cancelAnimationFrame', () => {
    frames = [];
  });
});
afterEach(() => vi.unstubAllGlobals());

function openStore(faults: Faults = {}): Store {
  const store = new Store(fakeHost(faults), () => {});
  store.open(null);
  return store;
}

const stepsShown = (store: Store) => (store.state.shown?.position ?? 0) - firstPosition;
const go = (store: Store, step: number) => store.send({ want: 'go', position: firstPosition + step });
const act = (store: Store, line: string) => store.send({ want: 'act', line });
const pause = (store: Store) => store.send({ want: 'pause' });
const nameOf = ({ title, act }: Branch) => title ?? act?.label ?? 'original';
const otherBranches = ({ state: { branches, branch } }: Store) =>
  branches.filter(({ id }) => id !== branch).map(nameOf);
const currentBranch = ({ state: { branches, branch } }: Store) =>
  branches.filter(({ id }) => id === branch).map(nameOf)[0];
const goTo = (store: Store, name: string) =>
  store.send({ want: 'return-to', branch: store.state.branches.find((one) => nameOf(one) === name)?.id ?? -1 });

describe('acting in the past', () => {
  it('forks the run: the old branch keeps its name, and the new one is named after the act', () => {
    const store = openStore();
    go(store, 2);
    act(store, 'crash b1');
    expect([currentBranch(store), otherBranches(store)]).toEqual(['crash b1', ['original']]);
    const [original, crashed] = store.state.branches;
    expect(original?.parted).toBeNull();
    expect(crashed?.parted).toEqual({ from: original?.id, position: firstPosition + 2, time: 4_000 });
    pause(store);
    go(store, 1);
    act(store, 'cut b1-b2');
    expect([currentBranch(store), otherBranches(store)]).toEqual(['cut b1-b2', ['original', 'crash b1']]);
  });

  it('makes no branch of a future that has no acts and was never shown', () => {
    const store = openStore();
    store.send({ want: 'end' });
    act(store, 'crash b1');
    pause(store);
    act(store, 'start b1');
    expect([currentBranch(store), otherBranches(store)]).toEqual(['crash b1', []]);
    // `more` counts the acts after the one that the branch is named after.
    expect(store.state.branches[0]?.more).toBe(1);
  });

  it('changes nothing if the line has an error', () => {
    const store = openStore();
    const original = store.storyText;
    act(store, 'crash b9');
    expect([currentBranch(store), otherBranches(store), store.storyText]).toEqual(['original', [], original]);
  });
});

describe('switching branches', () => {
  it('keeps the time in both directions', () => {
    const store = openStore();
    const original = store.storyText;
    go(store, 1);
    act(store, 'crash b1');
    pause(store);
    const crashed = store.storyText;
    const place = [stepsShown(store), store.state.shown?.time];
    expect(store.state.branches.find(({ id }) => id === store.state.compared)?.act).toBeNull();
    goTo(store, 'original');
    expect([currentBranch(store), otherBranches(store), store.storyText]).toEqual(['original', ['crash b1'], original]);
    expect(store.state.shown?.time).toBe(place[1]);
    goTo(store, 'crash b1');
    expect([currentBranch(store), otherBranches(store), store.storyText]).toEqual(['crash b1', ['original'], crashed]);
    expect([stepsShown(store), store.state.shown?.time]).toEqual(place);
  });

  it('keeps the position before the fork', () => {
    const store = openStore();
    go(store, 4);
    act(store, 'crash b1');
    pause(store);
    go(store, 3);
    goTo(store, 'original');
    expect(stepsShown(store)).toBe(3);
    go(store, 2);
    goTo(store, 'crash b1');
    expect(stepsShown(store)).toBe(2);
  });

  it('replays an unloaded branch with all its acts', () => {
    const store = openStore();
    const texts = new Map<string, string | null>();
    for (const step of [1, 2, 3, 4, 5]) {
      go(store, 0);
      goTo(store, 'original');
      go(store, step - 1);
      act(store, `crash b${step}`);
      pause(store);
      texts.set(`crash b${step}`, store.storyText);
    }
    expect(otherBranches(store)).toHaveLength(5);
    for (const [name, text] of texts) {
      goTo(store, name);
      expect(store.storyText).toBe(text);
    }
  });
});

describe('nothing is lost', () => {
  it('when the user opens another story and comes back', () => {
    const store = openStore();
    go(store, 2);
    act(store, 'crash b1');
    pause(store);
    const crashed = store.storyText;
    store.open({ name: 'another' });
    expect([store.state.story?.name, currentBranch(store), otherBranches(store)]).toEqual([
      'another',
      'original',
      ['original', 'crash b1'],
    ]);
    store.open({ name: 'the_life_of_a_batch' });
    expect([currentBranch(store), otherBranches(store), stepsShown(store)]).toEqual(['original', ['crash b1'], 0]);
    goTo(store, 'crash b1');
    expect(store.storyText).toBe(crashed);
    store.open({ name: 'another' });
    goTo(store, 'crash b1');
    expect([store.state.story?.name, store.storyText]).toEqual(['the_life_of_a_batch', crashed]);
  });

  it('when a broken story is opened', () => {
    const store = openStore();
    act(store, 'crash b1');
    pause(store);
    store.open({ text: 'crash b9' });
    expect(store.state.trouble?.kind).toBe('story-broken');
    store.send({ want: 'recover' });
    expect(otherBranches(store)).toContain('crash b1');
  });

  it('when the engine panics', () => {
    const faults: Faults = {};
    const store = openStore(faults);
    go(store, 2);
    act(store, 'crash b1');
    pause(store);
    const crashed = store.storyText;
    goTo(store, 'original');
    go(store, 1);
    faults.trapOnce = 'act';
    act(store, 'crash b2');
    expect(store.state.trouble?.kind).toBe('engine-stopped');
    expect([currentBranch(store), otherBranches(store), stepsShown(store)]).toEqual(['original', ['crash b1'], 1]);
    goTo(store, 'crash b1');
    expect(store.storyText).toBe(crashed);
  });
});

describe("a branch's name", () => {
  it('can be set and cleared', () => {
    const store = openStore();
    act(store, 'crash b1');
    const { branch } = store.state;
    store.send({ want: 'rename', branch: branch ?? -1, title: '  What if it crashed?  ' });
    expect(currentBranch(store)).toBe('What if it crashed?');
    store.send({ want: 'rename', branch: branch ?? -1, title: '' });
    expect(currentBranch(store)).toBe('crash b1');
  });
});
