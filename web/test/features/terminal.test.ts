// Tests the page's console: undo, running consumers, the file editor and completion. The engine's shell, which runs the
// commands, has its own tests in crates/kafka_tools/tests/console. `enter` runs commands and returns their output and
// the page's notes.

import { expect, it, vi } from 'vitest';
import { completionText } from '../../features/console/prompt';
import { FREE_PLAY_CLUSTERS } from '../../src/model/playback/free_play';
import { englishWords } from '../../src/text/words';
import { engine, openTerminal } from '../fixtures/terminal';

const STORY =
  'cluster brokers=4\ntopic orders assignment=1,2,3 min.insync.replicas=2\ntopic payments assignment=2,3/3,1\nbegin';
const READ_ALL_ORDERS = 'kafka-console-consumer --topic orders --from-beginning --timeout-ms 4000 2>/dev/null';
const open = () => openTerminal(STORY);

it('applies pasted commands to the run, and replaying the recorded actions gives the same state', () => {
  const { enter, store } = open();
  const paste =
    'kafka-topics --delete --topic payments\nstop b3\nsleep 5\n' +
    `seq 3 | kafka-console-producer --topic orders; ${READ_ALL_ORDERS}`;
  expect(enter(paste)).toEqual({ output: '1\n2\n3\n', notes: '', failed: false });
  expect(store.state.playing).toBe('forwards');
  const replayed = engine.open(STORY, store.read((run) => run.session.userActsText()) ?? '');
  const position = store.state.shownRun?.position ?? 0;
  // The consumer has taken a moment to leave its group since the last action.
  replayed.extendBy(1_000_000);
  // The format is topic:partition:end offset, and `seq 3` produced three records.
  expect(replayed.printAt(position, 'get-offsets orders')[0]?.output).toBe('orders:0:3\n');
  expect(replayed.digestAt(position)).toBe(store.digest);
});

it('tells what became of a piped record, and not that its producer has closed', () => {
  const { enter, store } = open();
  enter('echo hello | kafka-console-producer --topic orders');
  const headline = store.read((run) => run.session.narration(run.timeline.end.position))?.caption.headline ?? [];
  expect(headline.map(englishWords.say)).toEqual([expect.stringMatching(/^Record \w+ is safe\.$/)]);
});

it('reports an undone command as no longer in effect', () => {
  const { enter, store, terminal } = open();
  enter('kafka-topics --delete --topic orders');
  expect(enter('kafka-topics --list').output).toBe('payments\n');
  store.send({ kind: 'undo' });
  expect(enter('kafka-topics --list').output).toBe('orders\npayments\n');
  // Each entry is a command. The deletion was undone (false); the two listings never changed the run, so they have no
  // `act`.
  expect(terminal.entries.map(({ act }) => act && terminal.isInEffect(act))).toEqual([false, undefined, undefined]);
});

it('reports an invalid story line, and still runs the rest of the pasted lines', () => {
  expect(open().enter('crash b9\necho next')).toEqual({
    output: 'next\n',
    notes: 'unknown broker b9; this cluster has b1, b2, b3, b4',
    failed: true,
  });
});

it('shows what a running consumer had read by the moment on screen, even after `clear`', () => {
  const { terminal, enter, store } = open();
  enter('kafka-console-consumer --topic orders');
  const beforeProducing = store.state.shownRun?.position ?? 0;
  enter('kafka-console-producer --topic orders');
  expect(terminal.isProducing).toBe(true);
  enter('one'); // A record for the producer, not a command, so it stays out of the history.
  terminal.stop(); // Ctrl+C stops the producer; the consumer keeps running.
  enter('sleep 1\nclear');
  // A job is a command that keeps running, here the consumer.
  expect(terminal.jobs.map(({ output }) => output)).toEqual(['one\n']);
  expect(terminal.history).not.toContain('one');
  store.send({ kind: 'go', position: beforeProducing });
  expect(terminal.jobs.map(({ output }) => output)).toEqual(['']);
  terminal.stop(); // Ctrl+C now stops the consumer, which at this earlier moment has read nothing.
  expect(terminal.entries.map(({ output }) => output[0]?.text)).toEqual(['Processed a total of 0 messages\n']);
  expect(store.state.shownRun?.board).toMatchObject({ producers: [], consumers: [] });
});

it('opens an editor for a missing file, and reruns the command when the file is saved', () => {
  const { terminal, enter } = open();
  enter('kafka-reassign-partitions --execute --reassignment-json-file move.json');
  // The editor proposes the current replicas; change them as a user would.
  Object.assign(terminal.editor ?? {}, { text: terminal.editor?.text.replace('[1,2,3]', '[2,3,4]') });
  terminal.saveFile();
  expect(enter('sleep 5; kafka-topics --describe --topic orders').output).toContain('Replicas: 2,3,4\t');
});

it('restores its files in a new shell after the old one has died', () => {
  const startShell = vi.spyOn(engine, 'startShell');
  const { enter } = open();
  enter('echo kept > f');
  // Freeing the first shell makes calls to it throw, as they do after an engine panic.
  startShell.mock.results[0]?.value.free();
  expect(enter('cat f').output).toBe('kept\n');
  expect(startShell).toHaveBeenCalledTimes(2);
});

it('explains each field that `kafka-topics --describe` prints', async () => {
  await englishWords.loadMessages();
  const { terminal, enter } = open();
  const { output } = enter('crash b1 b2 b3; sleep 15; kafka-topics --describe --topic orders');
  const meanings = terminal
    .annotate(output)
    .flatMap(({ meaning }) => (meaning === null ? [] : englishWords.say(meaning)));
  // Five fields on the topic's line, then seven on the partition's: Topic, Partition, Leader, Replicas, Isr, Elr,
  // LastKnownElr.
  expect(meanings).toHaveLength(12);
  const leaderFieldIndex = 7;
  expect(meanings[leaderFieldIndex]).toMatch(/offline/);
});

// Each row: what is typed, and the common prefix of all candidates for its last word or setting.
it.each([
  ['kafka-to', 'kafka-topics '],
  ['docker exec k bin/kafka-conso', 'kafka-console-'],
  ['kafka-configs --add-config flush.messages=1,min.i', 'min.insync.replicas='],
])('Tab completes %j with %j', (typed, inserted) => {
  expect(completionText(open().terminal.complete(typed).candidates)).toBe(inserted);
});

it("suggests commands for the user's topic, and not for one of Kafka's own", () => {
  const { terminal } = openTerminal(FREE_PLAY_CLUSTERS[2] ?? '');
  const topics = terminal.complete(undefined).candidates.flatMap(({ text }) => text.match(/(?<=--topic )\S+/) ?? []);
  expect(topics).toEqual(['orders', 'orders']);
});
