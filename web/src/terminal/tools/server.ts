// kafka-server-stop and kafka-server-start. They act on the machine they run on, so here the broker has to be named.

import { notes } from '../../text/terminal';
import { type Cluster, SECOND } from '../cluster';
import { refusal } from '../command';
import { commonFlags, type KafkaTool, noteIgnored } from './tool';

const SHUTDOWN_TIMEOUT = 60 * SECOND;

/** The broker with this id; without one, the only broker that the action makes sense for. */
function target(action: 'start' | 'stop', id: string | undefined, { board }: Cluster): string {
  if (id !== undefined) return `b${id}`;
  const fitting = board.brokers.filter(({ state }) => ['down', 'stopping'].includes(state) === (action === 'start'));
  if (fitting.length === 1 && fitting[0] !== undefined) return fitting[0].node;
  throw refusal(
    notes.whichBroker(
      action,
      fitting.map(({ node }) => node),
    ),
  );
}

export const serverStop: KafkaTool = {
  name: 'kafka-server-stop',
  summary: 'stop a broker with a controlled shutdown',
  runsBare: true,
  flags: { 'node-id': { value: 'BROKER', help: 'The broker to stop' }, help: commonFlags.help },
  report: () => '',
  run: (options, { cluster }) => cluster.act(`stop ${target('stop', options.get('node-id'), cluster)}`),
};

export const serverStart: KafkaTool = {
  name: 'kafka-server-start',
  summary: 'start the broker that is down, or that of server-N.properties',
  runsBare: true,
  takesOperands: true,
  flags: {
    override: { value: 'NAME=VALUE', choices: ['node.id='], help: 'node.id=N names the broker' },
    daemon: { help: 'Always so here' },
    help: commonFlags.help,
  },
  report: () => '',
  run(options, context) {
    const { cluster } = context;
    const args = options.args.join(' ');
    const broker = target('start', (/node\.id=(\d+)/.exec(args) ?? /(\d+)\.properties/.exec(args))?.[1], cluster);
    noteIgnored(
      context,
      options.all('override').filter((pair) => !pair.startsWith('node.id=')),
    );
    const isStopping = () => cluster.board.brokers.some(({ node, state }) => node === broker && state === 'stopping');
    cluster.waitUntil(() => !isStopping(), SHUTDOWN_TIMEOUT);
    cluster.act(`start ${broker}`);
  },
};
