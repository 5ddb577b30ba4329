// kafka-cluster unregister. Its argument parser is argparse4j, whose messages differ from the other tools'. Source: ClusterTool.

import { notes } from '../../text/terminal';
import { succeeded } from '../cluster';
import { refusal } from '../command';
import { illegalArgument, isInteger } from './java';
import { commonFlags, type KafkaTool } from './tool';

const SUBCOMMANDS = ['cluster-id', 'unregister', 'list-endpoints'];

export const kafkaCluster: KafkaTool = {
  name: 'kafka-cluster',
  summary: 'unregister --id N makes the controller forget a broker',
  subcommands: ['unregister'],
  flags: {
    id: { value: 'BROKER', short: 'i', help: 'The broker to forget' },
    'bootstrap-server': { ...commonFlags['bootstrap-server'], short: 'b' },
    'bootstrap-controller': { value: 'HOST:PORT', short: 'C' },
    'command-config': { value: 'FILE', short: 'c' },
    config: { value: 'FILE' },
    'include-fenced-brokers': {},
    help: { ...commonFlags.help, short: 'h' },
  },
  report: ({ message }) =>
    `kafka-cluster: error: ${message.replace(/(.*) is not a recognized option/, "unrecognized arguments: '--$1'")}\n`,
  run(options, { cluster, stdout }) {
    const [subcommand, extra] = options.operands;
    const id = options.get('id');
    if (subcommand === undefined) throw illegalArgument('too few arguments');
    if (!SUBCOMMANDS.includes(subcommand))
      throw illegalArgument(`invalid choice: '${subcommand}' (choose from '${SUBCOMMANDS.join("', '")}')`);
    if (subcommand !== 'unregister') throw refusal(notes.notModelled(`kafka-cluster ${subcommand}`));
    if (extra !== undefined) throw illegalArgument(`unrecognized arguments: '${extra}'`);
    if (id === undefined) throw illegalArgument('argument --id/-i is required');
    if (!isInteger(id))
      throw illegalArgument(`argument --id/-i: could not convert '${id}' to Integer (For input string: "${id}")`);
    stdout(succeeded(cluster.request(`unregister b${Number(id)}`)));
  },
};
