import { describe, expect, it } from 'vitest';
import { nothingSeen } from '../../src/engine/sight';
import { complete, sharedStart } from '../../src/terminal/complete';
import { tools } from '../../src/terminal/tools/all';
import { engine, openTerminal } from '../fixtures/terminal';

const STORY =
  'cluster brokers=4\ntopic orders assignment=1,2,3 min.insync.replicas=2\ntopic payments assignment=2,3/3,1\nbegin';
const PLAN = '{"version":1,"partitions":[{"topic":"orders","partition":0,"replicas":[2,3,4]}]}';
const READ = 'kafka-console-consumer --topic orders --from-beginning --timeout-ms 1000 2>/dev/null';
const open = () => openTerminal(STORY);

describe('a command as people paste it', () => {
  const flags = '--bootstrap-server localhost:9092 --list --topic orders';
  const { enter } = open();

  it.each([
    ...[
      'bin/kafka-topics.sh',
      './kafka-topics',
      '$KAFKA_HOME/bin/kafka-topics.sh',
      '.\\bin\\windows\\kafka-topics.bat',
      '"C:\\Program Files\\kafka\\kafka-topics.bat"',
      'Kafka-topics',
    ].map((program) => `${program} ${flags}`),
    ...[
      '$ ',
      '> ',
      '# ',
      '% ',
      'me@host:~/kafka$ ',
      '[appuser@broker ~]$ ',
      '[root@k1 bin]# ',
      'bash-5.1$ ',
      'me@mac kafka % ',
      'C:\\kafka>',
      'PS C:\\kafka> ',
      '3f2a:/opt/kafka$ ',
      '\ufeff',
      'docker exec -it kafka-1 ',
      'docker compose exec kafka-cluster /opt/kafka/bin/',
      'kubectl -n kafka-cluster exec kafka-0 -c kafka -- bin/',
      'sudo -u kafka ',
      'KAFKA_OPTS="-Da=b -Dc" ',
      'cd /opt/kafka && ',
    ].map((prefix) => `${prefix}kafka-topics.sh ${flags}`),
    ...[' \\\n  ', ' \\ \r\n\t', ' \\\n> ', ' ^\r\n', ' `\n', ' \\ ', '\n  ', '\u00a0'].map(
      (gap) => `kafka-topics${gap}--list${gap}--topic orders`,
    ),
    ...[
      '"orders"',
      "'orders'",
      '“orders”',
      '‘orders’',
      'ord.*',
      "'orders|x'",
      'orders,x',
      'orders # a comment',
      'orders;',
      'orders 2>&1',
    ].map((topic) => `kafka-topics --list --topic=${topic}`),
    `docker exec kafka bash -c "kafka-topics ${flags}"`,
    `ssh k1 '/opt/kafka/bin/kafka-topics.sh ${flags}'`,
    `\`\`\`bash\r\nkafka-topics ${flags}\r\n\`\`\`\r\n`,
    `\`kafka-topics ${flags}\``,
    'kafka-topics –list —topic orders',
    'kafka-topics --bootstrap-server <host:port> --list --topic orders',
    'export T=orders\nkafka-topics --bootstrap-server $UNSET --list --topic "$T"',
    `# kafka-topics --delete --topic orders\nkafka-topics ${flags}`,
  ])('%j', (text) => {
    expect(enter(text)).toEqual({ output: 'orders\n', notes: '', failed: false });
  });

  it('skips output that was copied along, and gives a producer its lines', () => {
    const session = `$ kafka-topics --list --topic pay.*\npayments\n$ kafka-console-producer --topic orders\n>it's one\n>two\n>^C\n$ ${READ}\nold output`;
    expect(open().enter(session)).toMatchObject({ output: "payments\nit's one\ntwo\n", failed: false });
  });

  it.each([
    ['kafka-topics --list --topic "orders', 'A quote is not closed: "orders'],
    ['cat <<EOF\nx', 'last line EOF'],
    ['echo $(date)', 'command substitution'],
    ['for i in 1 2; do crash b1; done', 'no loops'],
    ['kafka-topic --list', 'Did you mean kafka-topics?'],
    ['kafka-topics --decsribe', 'Did you mean --describe?'],
    ['kafka-topics --zookeeper z:2181 --list', 'Use --bootstrap-server.'],
    ['docker exec k kafka-share-groups.sh --list', 'kafka-share-groups is not modelled'],
    ['docker stop kafka-1', 'stop b1'],
    ['kafka-configs --describe --entity-type users', 'Not modelled: settings of users'],
    [
      'kafka-configs --alter --topic orders --add-config cleanup.policy=[compact,delete]',
      'without effect here: cleanup.policy.',
    ],
    ['kafka-configs --alter --broker 1 --add-config message.max.bytes=9', 'single broker'],
    ['kafka-server-stop.sh', 'Say which broker: stop b1, stop b2'],
    ['crash b9', 'this cluster has b1'],
    ['seq 99999999', 'at most 100000'],
    [`X='bash -c "$X"'; bash -c "$X"`, 'nested shells'],
  ])('%j is refused with its reason, and changes nothing', (text, reason) => {
    const { enter, store } = open();
    const before = store.storyText;
    expect(enter(text)).toMatchObject({ failed: true, notes: expect.stringContaining(reason) });
    expect(store.storyText).toBe(before);
  });

  it('never throws, however commands are mangled', { timeout: 60_000 }, () => {
    let seed = 1;
    const pick = <T>(items: readonly T[]) => {
      seed = (seed * 48271) % 2147483647;
      return items[seed % items.length] as T;
    };
    const pieces = `orders nope 0 1 -1 1:2 a=b as=x '' " \\ | > < && ( “ é constructor {} '${PLAN}'`.split(' ');
    for (const { name, flags } of tools) {
      const { terminal } = open();
      const argument = () => `--${pick(Object.keys(flags).slice(0, 11))} ${pick(pieces)}`;
      for (let n = 0; n < 60; n++) {
        const text = [name, ...Array.from({ length: pick([1, 2, 3]) }, argument)].join(' ');
        expect(() => [complete(text, terminal), terminal.enter(text), terminal.stop()], text).not.toThrow();
      }
    }
  });
});

it.each([
  ['kafka-topics --describe | grep -c "Leader: 1\\|Leader: 3"', '2\n'],
  ['kafka-topics --list | grep -v ord | wc -l', '1\n'],
  ['seq 8 11 | sort -nr | head -n 3 | tail -2', '10\n9\n'],
  ['echo a > f; echo b >> dir/f; cat f; ls', 'a\nb\nf\n'],
  ['kafka-topics --create --topic orders &>/dev/null && echo made || echo refused', 'refused\n'],
  ['kafka-topics --create --topic t && kafka-get-offsets --topic t', 'Created topic t.\nt:0:0\n'],
  [
    'kafka-server-stop.sh --node-id=1; kafka-server-start.sh -daemon config/server.properties; sleep 20; kafka-topics --describe | grep -c "orders.*Leader: 2.*Isr: .,.,."',
    '1\n',
  ],
  ['kafka-get-offsets.sh | wc -l', '3\n'],
  ['hold b2>b1:fetch; ls; get-offsets orders', 'orders:0:0\n'],
])('the shell runs %j', (text, output) => {
  expect(open().enter(text)).toMatchObject({ output, failed: false });
});

describe('a plan', () => {
  const execute = 'kafka-reassign-partitions --execute --reassignment-json-file';
  const started = 'Successfully started partition reassignment for orders-0';

  it.each([
    `${execute} '${PLAN}'`,
    `${execute} ${PLAN}`,
    `${execute} '${PLAN.replace(/"(\w+)"/g, '“$1”')}'`,
    `${execute} <(echo '${PLAN}')`,
    `echo '${PLAN}' | ${execute} /dev/stdin`,
    `cat > dir/p.json <<'EOF'\r\n${PLAN.replaceAll(',', ',\r\n')}\r\nEOF\r\n${execute} p.json`,
    `echo '{"topics":[{"topic":"orders"}]}' >t; kafka-reassign-partitions --generate --topics-to-move-json-file t --broker-list 2,3,4 | tail -1 >p; ${execute} p`,
  ])('is read from %j', (text) => {
    expect(open().enter(text).output).toContain(started);
  });

  it('opens in the editor when its file is missing, and the paste goes on after saving', () => {
    const { terminal, enter } = open();
    enter(`${execute} move.json\necho done > after`);
    expect(terminal.editor?.text).toContain('{"topic":"orders","partition":0,"replicas":[1,2,3]}');
    expect(terminal.files.has('after')).toBe(false);
    Object.assign(terminal.editor ?? {}, { text: PLAN });
    terminal.saveFile();
    expect(enter('sleep 5; cat after; kafka-topics --describe --topic orders').output).toMatch(
      /^done\n.*Replicas: 2,3,4\t/s,
    );
  });

  it('does not repeat the other commands of its line after saving', () => {
    const { terminal, enter } = open();
    enter(`echo once >> log; ${execute} move.json`);
    terminal.saveFile();
    expect(terminal.files.get('log')).toBe('once\n');
  });

  it('is listed and cancelled while it is stuck, and a second one leaves no trace', () => {
    const { enter, store } = open();
    enter(`cut b4-b1; echo '${PLAN}' > p; ${execute} p`);
    expect(enter('kafka-reassign-partitions --list').output).toContain(
      'orders-0: replicas: 2,3,4,1. adding: 4. removing: 1.',
    );
    expect(enter(`${execute} p`)).toMatchObject({ failed: true, output: expect.stringContaining('Use --additional') });
    expect(store.storyText?.match(/reassign plan/g)).toHaveLength(1);
    expect(enter('kafka-reassign-partitions --cancel --reassignment-json-file p').output).toContain(
      'Successfully cancelled',
    );
  });

  it('may move hundreds of partitions', { timeout: 60_000 }, () => {
    const { enter } = openTerminal('cluster brokers=3\ntopic customer-events partitions=250\nbegin');
    const partitions = Array.from({ length: 250 }, (_, partition) => ({
      topic: 'customer-events',
      partition,
      replicas: [1, 2],
    }));
    expect(enter(`${execute} '${JSON.stringify({ partitions })}'`)).toMatchObject({ notes: '', failed: false });
  });
});

describe('the console clients', () => {
  it('carry any text unchanged, and a running consumer follows the moment shown', () => {
    const { terminal, enter, store } = open();
    const lines = ['a "b" \\ c\td', '  # x=1 | y', '“curly” – é\u00a0🙂', '<b>5 s</b>'];
    enter('kafka-console-consumer --topic orders');
    const position = store.state.shown?.position ?? 0;
    enter('kafka-console-producer --topic orders');
    for (const line of lines) enter(line);
    terminal.stop();
    enter('sleep 1');
    expect(terminal.jobs.map(({ job }) => job.output())).toEqual([`${lines.join('\n')}\n`]);
    store.send({ want: 'go', position });
    expect(terminal.jobs.map(({ job }) => job.output())).toEqual(['']);
    terminal.stop();
    expect(store.state.shown?.board).toMatchObject({ producers: [], consumers: [] });
  });

  it('send a numbered series as one story line, and pipe every record', () => {
    const { enter, store } = open();
    expect(enter(`seq 2000 | kafka-console-producer --topic orders; ${READ} | cat`).output).toBe(
      enter('seq 2000').output,
    );
    expect(store.storyText?.match(/^produce /gm)).toHaveLength(1);
  });

  it('report a refusal below min.insync.replicas after three retries', () => {
    const { output } = open().enter('stop b2 b3; sleep 10; echo x | kafka-console-producer --topic orders');
    expect(output.match(/attempts left\)\. Error: NOT_ENOUGH_REPLICAS/g)).toHaveLength(3);
    expect(output).toContain('NotEnoughReplicasException');
  });

  it('have a missing topic created, and name what is not modelled', () => {
    const { output, notes } = open().enter(
      'echo x | kafka-console-producer --compression-codec --topic fresh --command-property client.id=me; kafka-get-offsets --topic fresh',
    );
    expect(output).toBe('fresh:0:1\n');
    expect(notes).toMatch(/--compression-codec.*client\.id.*auto\.create\.topics\.enable/s);
  });
});

describe('the run', () => {
  it('is the same when its story text is opened again', () => {
    const { enter, store } = open();
    enter(
      `kafka-topics --create --topic orders\nkafka-topics --delete --topic payments\nseq 3 | kafka-console-producer --topic orders\n${READ}`,
    );
    const again = engine.open(STORY, store.read((run) => run.byHand()) ?? '');
    again.board(store.state.shown?.position ?? 0, nothingSeen);
    expect(again.print('get-offsets')[0]?.output).toBe('orders:0:3\n');
    expect(again.digest()).toBe(store.digest);
  });

  it('undoes a command', () => {
    const { enter, store, terminal } = open();
    enter('kafka-topics --delete --topic orders');
    expect(enter('kafka-topics --list').output).toBe('payments\n');
    store.send({ want: 'undo' });
    expect(enter('kafka-topics --list').output).toBe('orders\npayments\n');
    expect(terminal.entries.map(({ act }) => act && terminal.cluster.isInEffect(act))).toEqual([
      false,
      undefined,
      undefined,
    ]);
  });

  it.each(['kafka-topics --list', 'kafka-configs --describe --topic orders'])(
    'times %j out without a broker',
    (text) => {
      expect(open().enter(`crash b1 b2 b3 b4; ${text}`).output).toContain('Timed out waiting for a node assignment');
    },
  );

  it('lets a request time out while the controller is down', () => {
    const { enter } = open();
    expect(enter('crash c1; kafka-topics --list').output).toBe('orders\npayments\n');
    expect(enter('kafka-topics --describe').notes).toContain('--bootstrap-server b1');
    expect(enter('kafka-topics --describe --bootstrap-server b1').output).toContain('Isr: 1,2,3');
    expect(enter('kafka-topics --create --topic t')).toMatchObject({
      failed: true,
      output: expect.stringMatching(/timed out/i),
    });
  });
});

it.each([
  ['kafka-to', 'kafka-topics '],
  ['docker exec k bin/kafka-conso', 'kafka-console-'],
  ['leader', 'kafka-leader-election '],
  ['kafka-topics.sh --under-r', '--under-replicated-partitions '],
  ['kafka-topics --describe --topic=p', 'payments '],
  ['kafka-configs --entity-type topics --entity-name o', 'orders '],
  ['kafka-configs --add-config flush.messages=1,min', 'min.insync.replicas='],
  ['kafka-configs --broker-defaults --delete-config mess', 'message.max.bytes '],
  ['seq 3 | kafka-console-producer --producer-property acks=a', 'acks=all '],
  ['kafka-cluster ', 'unregister '],
  ['crash ', 'b'],
])('Tab completes %j with %j', (typed, inserted) => {
  expect(sharedStart(complete(typed, open().terminal).candidates)).toBe(inserted);
});
