// Whole sessions, typed into the terminal: one recorded with Kafka's real tools, and the manual's examples.

import { expect, it } from 'vitest';
import manual from '../../../docs/console.md?raw';
import recorded from '../fixtures/kafka_session.txt?raw';
import { EMPTY_CLUSTER, exchanges, openTerminal } from '../fixtures/terminal';

function comparable(output: string): string {
  return (
    output
      .replace(/TopicId: [\w-]{22}/g, 'TopicId: random')
      // It advertises a setting of consumer groups, which the model does not have.
      .replace(/^The consumer rebalance protocol .*\n/, '')
      // argparse4j justifies its messages to the terminal's width.
      .replace(/^kafka-cluster: error: .*/s, (message) => message.replace(/\s+/g, ' '))
      .trimEnd()
  );
}

it('prints what the real tools printed, and fails where they failed', { timeout: 60_000 }, () => {
  const { enter } = openTerminal(EMPTY_CLUSTER);
  enter('B="--bootstrap-server localhost:9092"');
  expect(exchanges(recorded).length).toBeGreaterThan(150);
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
