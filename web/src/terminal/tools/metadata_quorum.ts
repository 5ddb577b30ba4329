// kafka-metadata-quorum. Source: MetadataQuorumCommand.

import { notes } from '../../text/terminal';
import { type Cluster, succeeded } from '../cluster';
import { baseName, type Context, Failure, refusal, splitLines } from '../command';
import { parseProperties } from './settings';
import { argument, numberArgument, reportAs, subcommand } from './subcommands';
import { commonFlags, type KafkaTool, type Options } from './tool';

const FLAGS_OF = {
  describe: ['status', 'replication', 'human-readable'],
  'add-controller': ['dry-run'],
  'remove-controller': ['controller-id', 'controller-directory-id', 'dry-run'],
};
/** Where a controller and a broker share a number, the tool prints the controller's with this added. */
const CONTROLLER_IDS = 3000;

export const metadataQuorum: KafkaTool = {
  name: 'kafka-metadata-quorum',
  summary: 'describe the controllers, add or remove a voter',
  subcommands: Object.keys(FLAGS_OF),
  flags: {
    status: { help: 'With describe: leader, epoch and voters' },
    replication: { help: 'With describe: how far each node has copied the metadata log' },
    'human-readable': { help: 'With --replication: times as "12 ms ago"' },
    'controller-id': { value: 'ID', short: 'i', help: 'With remove-controller: its NodeId' },
    'controller-directory-id': { value: 'UUID', short: 'd', help: 'With remove-controller: its DirectoryId' },
    'command-config': {
      value: 'FILE',
      help: 'With add-controller: a file with its node.id, or a name such as c4.properties',
    },
    'dry-run': {},
    'bootstrap-server': commonFlags['bootstrap-server'],
    'bootstrap-controller': { value: 'HOST:PORT', help: 'The same here as --bootstrap-server' },
    help: { ...commonFlags.help, short: 'h' },
  },
  report: reportAs('kafka-metadata-quorum'),
  run(options, context) {
    const action = { describe, 'add-controller': add, 'remove-controller': remove }[subcommand(options, FLAGS_OF)];
    if (options.has('dry-run')) throw refusal(notes.notModelled('--dry-run'));
    context.stdout(succeeded(action(options, context)));
  },
};

function describe(options: Options, { cluster }: Context): string {
  const [status, replication, readable] = FLAGS_OF.describe.map((flag) => options.has(flag));
  if (status && replication)
    throw new Failure('Only one of --status or --replication should be specified with describe sub-command\n');
  if (replication) return cluster.print(`describe-quorum replication human-readable=${readable}`);
  if (!status) throw new Failure('One of --status or --replication must be specified with describe sub-command\n');
  if (readable) throw new Failure('The option --human-readable is only supported along with --replication\n');
  return cluster.print('describe-quorum');
}

function add(options: Options, { cluster, files }: Context): string {
  const path = options.get('command-config');
  if (path === undefined)
    throw new Failure(
      'You must supply the configuration file of the controller you are adding when using add-controller.\n',
    );
  const id = parseProperties(files.get(baseName(path)) ?? '').get('node.id') ?? /(\d+)\.properties$/.exec(path)?.[1];
  if (id === undefined) throw refusal(notes.whichController);
  return cluster.request(`add-voter ${controllerOf(Number(id), cluster)}`);
}

function remove(options: Options, { cluster }: Context): string {
  const id = numberArgument(options, '--controller-id/-i');
  const directory = argument(options, '--controller-directory-id/-d');
  if (id < 0) throw new Failure(`Invalid negative --controller-id: ${id}\n`);
  const rows = splitLines(succeeded(cluster.print('describe-quorum replication'))).map((row) => row.split(/\s+/));
  if (!rows.some((row) => row[0] === String(id) && row[1] === directory && !row.includes('Observer')))
    throw refusal(notes.noSuchVoter);
  return cluster.request(`remove-voter ${controllerOf(id, cluster)}`);
}

function controllerOf(id: number, { board }: Cluster): string {
  return (
    [`c${id}`, `c${id - CONTROLLER_IDS}`].find((name) => board.controllers.some(({ node }) => node === name)) ??
    `c${id}`
  );
}
