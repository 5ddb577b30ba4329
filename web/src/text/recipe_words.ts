// Words of the menu entries that stand for several story lines.

import { plural } from './quantity';

export const recipeWords = {
  member: ['Add a group member', 'Members share the partitions, and save their offsets in Kafka.'],
  transactional: ['Add a transactional producer', 'It begins a transaction. Send records, then commit or abort.'],
  runAgain: 'Run it again with',
  controllers: (count: number, combined: boolean) =>
    `${plural(count, 'controller')}${combined ? ' inside the brokers' : ''}`,
} as const;
