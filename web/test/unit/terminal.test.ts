// What the page adds to the engine's shell, whose own tests are in crates/scenario/tests/console.

import { expect, it, vi } from 'vitest';
import { emptyViewport } from '../../src/engine/viewport';
import { sharedStart } from '../../src/terminal/prompt';
import { loadMessages, say } from '../../src/text/messages';
import { engine, openTerminal } from '../fixtures/terminal';

const STORY =
  'cluster brokers=4\ntopic orders assignment=1,2,3 min.insync.replicas=2\ntopic payments assignment=2,3/3,1\nbegin';
const READ = 'kafka-console-consumer --topic orders --from-beginning --timeout-ms 1000 2>/dev/null';
const open = () => openTerminal(STORY);

it('makes the run that the shell saw, and the same again from its story text', () => {
  const { enter, store } = open();
  const paste = `kafka-topics --delete --topic payments\nstop b3\nsleep 5\nseq 3 | kafka-console-producer --topic orders; ${READ}`;
  expect(enter(paste)).toEqual({ output: '1\n2\n3\n', notes: '', failed: false });
  expect(store.state.playing).toBe('forwards');
  const again = engine.open(STORY, store.read((run) => run.byHand()) ?? '');
  again.board(store.state.shown?.position ?? 0, emptyViewport);
  expect(again.print('get-offsets')[0]?.output).toBe('orders:0:3\n');
  expect(again.digest()).toBe(store.digest);
});

it('marks a command that was undone', () => {
  const { enter, store, terminal } = open();
  enter('kafka-topics --delete --topic orders');
  expect(enter('kafka-topics --list').output).toBe('payments\n');
  store.send({ want: 'undo' });
  expect(enter('kafka-topics --list').output).toBe('orders\npayments\n');
  expect(terminal.entries.map(({ act }) => act && terminal.isInEffect(act))).toEqual([false, undefined, undefined]);
});

it('shows the mistake of a story line, and goes on with the paste', () => {
  expect(open().enter('crash b9\necho next')).toEqual({
    output: 'next\n',
    notes: 'unknown broker b9; this cluster has b1, b2, b3, b4',
    failed: true,
  });
});

it('polls a running consumer at the moment shown, and keeps it when the transcript is cleared', () => {
  const { terminal, enter, store } = open();
  enter('kafka-console-consumer --topic orders');
  const position = store.state.shown?.position ?? 0;
  enter('kafka-console-producer --topic orders');
  expect(terminal.isProducing).toBe(true);
  enter('one');
  terminal.stop();
  enter('sleep 1\nclear');
  expect(terminal.jobs.map(({ output }) => output)).toEqual(['one\n']);
  expect(terminal.history).not.toContain('one');
  store.send({ want: 'go', position });
  expect(terminal.jobs.map(({ output }) => output)).toEqual(['']);
  terminal.stop();
  expect(terminal.entries.map(({ output }) => output[0]?.text)).toEqual(['Processed a total of 0 messages\n']);
  expect(store.state.shown?.board).toMatchObject({ producers: [], consumers: [] });
});

it('runs a command again when its file is saved', () => {
  const { terminal, enter } = open();
  enter('kafka-reassign-partitions --execute --reassignment-json-file move.json');
  Object.assign(terminal.editor ?? {}, { text: terminal.editor?.text.replace('[1,2,3]', '[2,3,4]') });
  terminal.saveFile();
  expect(enter('sleep 5; kafka-topics --describe --topic orders').output).toContain('Replicas: 2,3,4\t');
});

it('keeps its files when the shell is lost', () => {
  const startShell = vi.spyOn(engine, 'startShell');
  const { enter } = open();
  enter('echo kept > f');
  startShell.mock.results[0]?.value.free();
  expect(enter('cat f').output).toBe('kept\n');
  expect(startShell).toHaveBeenCalledTimes(2);
});

it('explains the fields of an output', async () => {
  await loadMessages();
  const { terminal, enter } = open();
  const { output } = enter('crash b1 b2 b3; sleep 15; kafka-topics --describe --topic orders');
  const meanings = terminal.annotate(output).flatMap(({ meaning }) => (meaning === null ? [] : say(meaning)));
  expect(meanings).toHaveLength(12);
  expect(meanings[7]).toMatch(/offline/);
});

it.each([
  ['kafka-to', 'kafka-topics '],
  ['docker exec k bin/kafka-conso', 'kafka-console-'],
  ['kafka-configs --add-config flush.messages=1,min', 'min.insync.replicas='],
])('Tab completes %j with %j', (typed, inserted) => {
  expect(sharedStart(open().terminal.complete(typed).candidates)).toBe(inserted);
});
