// Changing the run as a whole: its settings, Kafka's rules, and its text.

import { beforeEach, describe, expect, it, vi } from 'vitest';
import { createRulesTab } from '../../features/editors/rules_tab';
import { createSettingsTab } from '../../features/editors/settings_tab';
import { StoryTab } from '../../features/editors/story_tab';
import { makeLink } from '../../src/link/make';
import { FIRST_STORY, openDetails, openFreePlay, openPage, Page } from '../fixtures/page';
import { View } from '../fixtures/view';

const noRedraw = () => {};

/** The tab, for the owner that a menu has asked for. */
function settingsOf(page: Page): View {
  const tab = createSettingsTab(page.store, noRedraw, () => expect.unreachable());
  const owner = page.store.state.editing?.owner;
  if (owner) tab.showOwner(owner);
  return page.view(tab.template);
}

describe('a setting', () => {
  it('of a topic is changed at the moment on screen, and goes back to its default', async () => {
    const page = await openDetails();
    await page.choose({ kind: 'partition', name: 'orders.placed-0' }, /^Settings/);
    const settings = settingsOf(page);
    expect(settings.value('min.insync.replicas')).toBe('1');
    await settings.press('2');
    expect(settings.text('.edit-status')).toContain('Set min.insync.replicas to 2.');
    expect(page.storyText).toMatch(/\nbegin\n.*config topic orders\.placed min\.insync\.replicas=2\n/s);
    expect(settings.text()).toContain('The change is on its way to the controller');
    expect(settings.value('min.insync.replicas')).toBe('2');
    await page.send({ kind: 'edit', editing: null });
    await page.press('Play');
    await page.until(() => page.internals().some((line) => line.includes('min.insync.replicas 2')));
    await settings.press('Reset to default');
    expect(page.storyText).toContain('config topic orders.placed min.insync.replicas=\n');
  });

  it('is not changed by typing, and shows its value again when the dialog reopens', async () => {
    const page = await openFreePlay();
    const tab = createSettingsTab(page.store, noRedraw, () => expect.unreachable());
    const settings = page.view(tab.template);
    await settings.fill('min.insync.replicas', '3');
    expect(settings.texts('.edit-setting [aria-pressed=true]')[0]).toBe('2');
    tab.discardInput();
    expect(settings.value('min.insync.replicas')).toBe('2');
    await settings.fill('min.insync.replicas', '3');
    expect(page.storyText).not.toContain('config topic');
    await settings.press('Apply');
    expect(page.storyText).toContain('config topic orders min.insync.replicas=3');
  });

  it('is pending until the controller answers, in the dialog and on the switch of the stage', async () => {
    const page = await openFreePlay();
    const settings = settingsOf(page);
    await settings.fill('Search settings', 'unclean.leader.election.enable');
    await settings.press('Topic');
    const onStage = () => page.shownRun.board.freePlay?.topics[0]?.uncleanElection;
    const inDialog = () => [settings.text('.edit-setting [aria-pressed=true]'), settings.text('.edit-mark')];
    const shown = () => [...inDialog(), onStage()?.isOn, onStage()?.isPending];
    expect(shown()).toEqual(['false', '', false, false]);
    await page.act('pause c1', onStage()?.line ?? '', 'run 1s');
    expect(shown()).toEqual(['true', 'pending', true, true]);
    await page.act('resume c1', 'run 1s');
    expect(shown()).toEqual(['true', 'set', true, false]);
    await settings.press('false');
    expect(shown()).toEqual(['false', 'pending', false, true]);
    await page.send({ kind: 'undo' });
    expect(shown()).toEqual(['true', 'set', true, false]);
    await settings.press('Reset to default');
    expect(inDialog()).toEqual(['false', 'pending']);
  });

  it('that is read at the start makes the run anew at the same time, and keeps the one before', async () => {
    const page = await openDetails();
    await page.send({ kind: 'moment', by: 1 });
    const { seconds, storyText } = page;
    const settings = settingsOf(page);
    const lag = 'replica.lag.time.max.ms';
    await settings.fill('Search settings', 'lag time');
    expect(settings.all('.edit-setting')).toHaveLength(1);
    await settings.fill(lag, '0');
    await settings.press('Apply and rerun');
    expect(settings.text('[role=alert]')).toContain('0 is out of bounds; expected a number of milliseconds ≥ 1.');
    expect(settings.value(lag)).toBe('0');
    await settings.fill(lag, '10000');
    await settings.press('Apply and rerun');
    expect(settings.text('.edit-status')).toContain(`The story was rerun with the new ${lag}`);
    expect(page.storyText).toMatch(/^cluster brokers=3 racks=a,b,c seed=10 replica\.lag\.time\.max\.ms=10000/m);
    expect(page.seconds).toBe(seconds);
    await page.press(/^Go to “original”/);
    expect(page.storyText).toBe(storyText);
  });

  it('is changed although the story expects another run', async () => {
    const page = await openPage(FIRST_STORY);
    const settings = settingsOf(page);
    await settings.fill('linger.ms', '50');
    await settings.press('Apply and rerun');
    expect(settings.text('.edit-status')).toContain('without its expect lines');
    expect(page.storyText).toMatch(/^producer order-service .*linger\.ms=50/m);
  });

  it('of a consumer is changed while it reads, which only the model can', async () => {
    const page = await openPage(FIRST_STORY);
    await page.choose({ kind: 'consumer', node: 'reporting' }, /^Settings/);
    const settings = settingsOf(page);
    await settings.press('read_committed');
    await settings.press('Apply from here on');
    expect(settings.text('.edit-status')).toContain('Set isolation.level to read_committed.');
    expect(page.storyText).toContain('config consumer reporting isolation.level=read_committed');
    expect(settings.texts('.edit-setting')).toContainEqual(expect.stringMatching(/^isolation\.level set /));
  });

  it('that only Kafka has is known to the search', async () => {
    const settings = settingsOf(await openPage(FIRST_STORY));
    await settings.fill('Search settings', 'log.retention.hours');
    expect(settings.text('.edit-other')).toContain('default for the topic setting retention.ms');
    expect(settings.texts('.edit-name')).toContain('retention.ms');
    await settings.fill('Search settings', 'compression.type');
    expect(settings.text('.edit-other')).toMatch(/not modelled: compression\.type/i);
  });
});

it('switches a rule of Kafka off and on, with a note above the stage meanwhile', async () => {
  const page = await openPage(FIRST_STORY);
  const rules = page.view(createRulesTab(page.store, noRedraw).template);
  await rules.fill('Search rules', '101');
  expect(rules.buttons()).toEqual(['Rule truncation-by-epoch']);
  await rules.press('Rule truncation-by-epoch');
  expect(rules.all('[role=switch][aria-checked=false]')).toHaveLength(1);
  expect(page.text('.not-kafka')).toContain('A safety rule is switched off.');
  await page.press('Rules', '.not-kafka');
  expect(page.store.state.editing?.tab).toBe('rules');
  await rules.press('Rule truncation-by-epoch');
  expect(page.all('.not-kafka')).toEqual([]);
  expect(page.storyText).toContain('rule truncation-by-epoch off\nrule truncation-by-epoch on\n');
});

describe('the story editor', () => {
  // It asks before a text that could not be stored is left.
  beforeEach(() => void vi.stubGlobal('removeEventListener', () => {}));

  async function openEditor(page = new Page()) {
    if (page.store.state.shownRun === null) await page.open(FIRST_STORY);
    const tab = new StoryTab(page.store, noRedraw);
    tab.open();
    const editor = page.view(() => tab.template());
    return { page, tab, editor, status: () => editor.text('#story-state') };
  }

  async function edit(page: Page, change: (text: string) => string): Promise<void> {
    const { editor } = await openEditor(page);
    await editor.fill('Story text', change(editor.value('Story text') ?? ''));
    await editor.press('Run it');
    await page.send({ kind: 'end' });
  }

  async function loseRecordE(): Promise<Page> {
    const page = await openFreePlay();
    for (let presses = 0; presses < 3; presses++) {
      await page.send({ kind: 'next' });
      await page.until(() => page.shownRun.suggestion);
    }
    return page;
  }

  it('keeps free play narrated after a comment is added', async () => {
    const page = await loseRecordE();
    await edit(page, (text) => `# Mine\n${text}`);
    expect([page.headline, page.shownRun.freePlayCluster]).toEqual(['Record E is lost.', 0]);
  });

  it('keeps a story that was taken over narrated', async () => {
    const page = await openPage({ name: 'acks_1_record_is_lost_when_its_leader_dies' });
    await page.act('crash b3');
    await edit(page, (text) => `${text}run 20s\n`);
    expect([page.shownRun.narration === null, page.store.state.actToUndo?.line]).toEqual([false, 'crash b3']);
  });

  it('lets a caption that an author writes among the actions stand, whatever follows it', async () => {
    const page = await loseRecordE();
    await edit(page, (text) => text.replace('crash b1', 'say mine "Watch broker 1."\ncrash b1'));
    expect(page.headline).toBe('Watch broker 1.');
  });

  it('names a setting that is not modelled, which is no error', async () => {
    const { editor, status } = await openEditor();
    await editor.fill('Story text', 'cluster brokers=1\ntopic t preallocate=true\n');
    await expect.poll(() => editor.text('.editor-errors'), { timeout: 60_000 }).toMatch(/not modelled: preallocate/i);
    expect(status()).toContain('No syntax errors.');
  });

  it('shows the place of a mistake that only running finds, and keeps what was typed', async () => {
    const { tab, editor, status } = await openEditor();
    const wrong = 'cluster brokers=2\ntopic t assignment=1\nbegin\nexpect t-0 leader=2\n';
    await editor.fill('Story text', wrong);
    await editor.press('Run it');
    expect(status()).toContain('The run failed:');
    expect(editor.buttons('.editor-errors')).toEqual(['line 4, column 1']);
    tab.open();
    expect(editor.value('Story text')).toBe(wrong);
    await editor.press('Discard changes');
    expect(editor.value('Story text')).toMatch(/^# A batch of three records/);
  });

  it('does not read a file that is too large', async () => {
    const { editor, status } = await openEditor();
    const choose = (name: string, content: string) =>
      editor.dispatch(editor.all('[type=file]')[0], ['change'], { files: [new File([content], name)] });
    await choose('mine.story', 'cluster brokers=2\n');
    await expect.poll(status, { timeout: 60_000 }).toContain('mine.story is loaded, but has not been run yet.');
    await choose('large.story', 'x'.repeat(4_194_305));
    expect(status()).toContain('large.story is 4,194,305 bytes, but the limit is 4,194,304');
    expect(editor.value('Story text')).toBe('cluster brokers=2\n');
  });

  it('keeps comments and blank lines, in the run and in its link', async () => {
    const story = `# My lesson for the team

cluster brokers=3   # three of them
topic orders replication-factor=3
producer shop

# now it starts
begin
say one "Größe zählt." "Watch the leader."
produce orders k1 value="grüße aus köln" from=shop
run 2s
# the end
`;
    const { page, editor, status } = await openEditor();
    await editor.fill('Story text', story);
    await editor.press('Run it');
    expect(status()).toContain('This story is now on the stage.');
    const linked = new Page();
    await linked.openLink((await makeLink(page.store)) ?? '');
    expect([(await openEditor(linked)).editor.value('Story text'), linked.storyText]).toEqual([story, story]);
  });

  it('keeps its text and the run on screen when a long story is stopped', async () => {
    const { page, tab } = await openEditor();
    const { storyText, store } = page;
    const long = 'cluster brokers=16\ntopic t partitions=32 replication-factor=3\nbegin\nrun 3000s\n';
    // This view does not wait for the slices.
    const editor = new View(
      () => tab.template(),
      async () => {},
    );
    await editor.fill('Story text', long);
    await editor.press('Run it');
    await vi.waitUntil(() => store.state.progressPercent, { timeout: 60_000, interval: 5 });
    expect(page.all('.opening progress')[0]?.attributes.value).toBe(String(store.state.progressPercent));
    await page.press('Stop', '.opening');
    expect([page.all('.opening'), editor.value('Story text'), page.storyText]).toEqual([[], long, storyText]);
  });
});
