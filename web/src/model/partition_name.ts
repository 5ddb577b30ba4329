// Splits partition names: the topic comes before the last hyphen, the number after it.

/** With more choices than this, a form has a text field instead of a list. */
export const MAX_CHOICES = 12;

/** Whether it is a partition of one of Kafka's own topics. */
export const isInternal = (partition: string): boolean =>
  partition[0] === '_' && /^__(consumer_offsets|transaction_state)-\d+$/.test(partition);

export function topicsOf(partitions: readonly string[]): string[] {
  return [...new Set(partitions.map(topicOf))];
}

/** The numbers of a topic's partitions. */
export function partitionNumbersOf(partitions: readonly string[], topic: string): number[] {
  return partitions.filter((name) => topicOf(name) === topic).map((name) => Number(name.slice(topic.length + 1)));
}

function topicOf(partition: string): string {
  return partition.slice(0, partition.lastIndexOf('-'));
}
