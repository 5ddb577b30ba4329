// Whole sessions, typed into the terminal: one recorded with Kafka's real tools, and the manual's examples.

import { expect, it } from 'vitest';
import manual from '../../../docs/console.md?raw';
import withGroups from '../fixtures/kafka_groups_session.txt?raw';
import withTopics from '../fixtures/kafka_session.txt?raw';
import { EMPTY_CLUSTER, exchanges, openTerminal } from '../fixtures/terminal';

function comparable(output: string): string {
  return (
    output
      .replace(/TopicId: [\w-]{22}/g, 'TopicId: random')
      // The console leaves out this advertisement.
      .replace(/^The consumer rebalance protocol .*\n/, '')
      // argparse4j justifies its messages to the terminal's width.
      .replace(/^kafka-[\w.-]+: +error: .*/s, (message) => message.replace(/\s+/g, ' '))
      .trimEnd()
  );
}

it.each([
  ['topics', withTopics, 150],
  ['groups', withGroups, 40],
])('prints what the real tools printed about %s, and fails where they failed', (_, recorded, least) => {
  // As the recorded cluster is set up.
  const { enter } = openTerminal(
    'cluster brokers=3 offsets.topic.num.partitions=1 group.initial.rebalance.delay.ms=0\nbegin',
  );
  enter('B="--bootstrap-server localhost:9092"');
  expect(exchanges(recorded).length).toBeGreaterThan(least);
  for (const { command, output: real } of exchanges(recorded)) {
    const { output, notes, failed } = enter(command);
    const context = `${command} (${notes})`;
    expect.soft(failed, context).toBe(real.endsWith('[failed]\n'));
    if (command.endsWith(' --all')) {
      // The model has only some of Kafka's settings.
      const lines = output.split('\n');
      expect.soft(output, context).toContain('  min.insync.replicas=');
      expect.soft(lines, context).toEqual(real.split('\n').filter((line) => lines.includes(line)));
    } else expect.soft(comparable(output), context).toBe(comparable(real.replace('[failed]\n', '')));
  }
});

it('runs the examples of the manual', () => {
  const { enter } = openTerminal(EMPTY_CLUSTER);
  const examples = [...manual.matchAll(/```console\n(.*?)```/gs)].flatMap(([, session = '']) => exchanges(session));
  const words = (text: string) => text.trim().split(/[ \t]*\n\s*|[ \t]+/);
  expect(examples.length).toBeGreaterThan(10);
  for (const { command, output } of examples) {
    const result = enter(command);
    expect([command, words(result.output), result.notes]).toEqual([command, words(output), '']);
  }
});
