// kafka-delete-records: one request to the leader of each partition. Source: DeleteRecordsCommand.

import { notes } from '../../text/terminal';
import { joinLines, refusal, splitLines } from '../command';
import { commandFailed, duplicates, operationFailed } from './java';
import { readJson } from './json_file';
import { describePartitions, partitionName } from './metadata';
import { commonFlags, type KafkaTool } from './tool';

const ALL_COMMITTED = -1;

export const deleteRecords: KafkaTool = {
  name: 'kafka-delete-records',
  summary: 'delete the records below an offset',
  flags: {
    'offset-json-file': {
      value: 'FILE',
      choices: ['offsets.json'],
      help: 'Partitions with offsets, -1 for all; a new name opens an editor',
    },
    ...commonFlags,
  },
  run(options, context) {
    const file = readJson(
      options.required('offset-json-file'),
      { list: 'partitions', draft: ({ topic, partition }) => ({ topic, partition, offset: 0 }) },
      context,
    );
    const items = file.checkVersion().optional('partitions')?.items();
    if (items === undefined) throw operationFailed('Missing partitions field');
    if (items.length === 0) throw refusal(notes.emptyFile);
    const wanted = items.map((item) => ({
      name: partitionName(item.topicPartition()),
      before: item.field('offset').integer('Long'),
    }));
    const twice = duplicates(wanted.map(({ name }) => name));
    if (twice.length > 0) throw commandFailed(`Offset json file contains duplicate topic partitions: ${twice}`);
    const brokers = new Map(describePartitions(context.cluster).map((found) => [partitionName(found), found.ledBy]));
    const lines = wanted.map(({ name, before }) => {
      const broker = brokers.get(name);
      if (broker === undefined) throw refusal(brokers.has(name) ? notes.noLeader(name) : notes.noPartition(name));
      return `request delete-records ${broker} ${name}${before === ALL_COMMITTED ? '' : ` before=${before}`}`;
    });
    lines.forEach((line, n) => {
      // Each output has the tool's heading, then the partition's row.
      const output = splitLines(context.cluster.request(line));
      context.stdout(joinLines(n === 0 ? output : output.slice(-1)));
    });
  },
};
