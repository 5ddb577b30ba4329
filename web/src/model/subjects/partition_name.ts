// Reads partition names such as orders-0: the topic comes before the last hyphen, the number after it.

/** With more topics or partitions than this, a form has a text field instead of a list. */
export const MAX_CHOICES = 12;

export const topicOf = (partition: string): string => partition.slice(0, partition.lastIndexOf('-'));
export const numberOf = (partition: string): number => Number(partition.slice(partition.lastIndexOf('-') + 1));

/** Whether it is a partition of one of Kafka's own topics. The first character is tested first, for speed. */
export const isInternal = (partition: string): boolean =>
  partition[0] === '_' && /^__(consumer_offsets|transaction_state)-\d+$/.test(partition);

export const topicsOf = (partitions: readonly string[]): string[] => [...new Set(partitions.map(topicOf))];

export const userTopicsOf = (partitions: readonly string[]) => topicsOf(partitions.filter((name) => !isInternal(name)));

export function partitionNumbersOf(partitions: readonly string[], topic: string): number[] {
  return partitions.filter((name) => topicOf(name) === topic).map(numberOf);
}
