// kafka-cluster unregister. Source: ClusterTool.

import { notes } from '../../text/terminal';
import { succeeded } from '../cluster';
import { refusal } from '../command';
import { numberArgument, reportAs, subcommand } from './subcommands';
import { commonFlags, type KafkaTool } from './tool';

const FLAGS_OF = { 'cluster-id': [], unregister: ['id'], 'list-endpoints': ['include-fenced-brokers'] };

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
  report: reportAs('kafka-cluster'),
  run(options, { cluster, stdout }) {
    const action = subcommand(options, FLAGS_OF);
    if (action !== 'unregister') throw refusal(notes.notModelled(`kafka-cluster ${action}`));
    stdout(succeeded(cluster.request(`unregister b${numberArgument(options, '--id/-i')}`)));
  },
};
