// kafka-log-dirs. The engine prints every broker's replicas; the flags select among them. Source: LogDirsCommand.

import { Failure, joinLines, splitLines } from '../command';
import { parseInteger } from './java';
import { commonFlags, type KafkaTool } from './tool';

interface Report {
  brokers: { broker: number; logDirs: { partitions: { partition: string }[] }[] }[];
}

export const logDirs: KafkaTool = {
  name: 'kafka-log-dirs',
  summary: 'print the size of each replica',
  flags: {
    describe: { help: 'Print the sizes, as JSON' },
    'topic-list': { value: 'TOPIC', help: 'Only these topics, separated by commas' },
    'broker-list': { value: 'BROKER', help: 'Only these brokers, separated by commas' },
    ...commonFlags,
  },
  run(options, { cluster, stdout }) {
    options.required('describe');
    const listed = (flag: string) => options.get(flag)?.match(/[^,]+/g);
    const [querying = '', received = '', json = ''] = splitLines(cluster.print('log-dirs'));
    const report: Report = JSON.parse(json);
    const ids = () => report.brokers.map(({ broker }) => broker);
    const wanted = listed('broker-list')?.map(parseInteger) ?? ids();
    const missing = wanted.filter((id) => !ids().includes(id));
    if (missing.length > 0)
      throw new Failure(
        `ERROR: The given brokers do not exist from --broker-list: ${missing}. Current existent brokers: ${ids()}\n`,
      );
    report.brokers = report.brokers.filter(({ broker }) => wanted.includes(broker));
    const topics = listed('topic-list');
    for (const directory of report.brokers.flatMap(({ logDirs }) => logDirs))
      directory.partitions = directory.partitions.filter(
        ({ partition }) => topics?.includes(partition.replace(/-\d+$/, '')) ?? true,
      );
    stdout(joinLines([querying, received.replace(/[\d,]+$/, ids().join()), JSON.stringify(report)]));
  },
};
