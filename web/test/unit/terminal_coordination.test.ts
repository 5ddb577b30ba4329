// The console's tools for the quorum and for transactions, where a recorded session cannot be compared: ids and times differ.

import { expect, it } from 'vitest';
import { openTerminal } from '../fixtures/terminal';

it('removes a voter by the ids that describe prints, and adds it again', () => {
  const { enter } = openTerminal('cluster brokers=1 controllers=3 kraft.version=1\nsettle\nbegin');
  const third = () => enter('kafka-metadata-quorum describe --replication | grep ^3003').output.trim().split(/\s+/);
  expect(enter('kafka-metadata-quorum remove-controller -i 3003 -d wrong').failed).toBe(true);
  expect(enter(`kafka-metadata-quorum remove-controller -i 3003 -d ${third()[1]}; sleep 2`).output).toMatch(/^Removed/);
  expect(third().at(-1)).toBe('Observer');
  expect(enter('kafka-metadata-quorum --command-config c3.properties add-controller').output).toMatch(
    /^Added controller 3003/,
  );
  expect(third().at(-1)).toBe('Follower');
  expect(enter('crash c2 c3; sleep 5; kafka-metadata-quorum describe --status')).toMatchObject({
    failed: true,
    output: expect.stringContaining('TimeoutException'),
  });
});

it.each(['abort --topic t --partition 0 --start-offset 0', 'forceTerminateTransaction --transactionalId pay'])(
  'ends an open transaction with %s',
  (command) => {
    const { enter } = openTerminal(`cluster brokers=3 transaction.state.log.num.partitions=1
topic t assignment=1
producer p transactional.id=pay
transaction begin p
produce t a from=p
run until p acknowledged=1
begin`);
    const start = () =>
      enter('kafka-transactions describe-producers --topic t --partition 0').output.trim().split(/\s+/).at(-1);
    expect(enter('kafka-transactions describe --transactional-id pay').output).toMatch(/Ongoing.*t-0/);
    expect(start()).toBe('0');
    expect(enter(`kafka-transactions ${command}`)).toEqual({ output: '', notes: '', failed: false });
    expect(start()).toBe('None');
  },
);
