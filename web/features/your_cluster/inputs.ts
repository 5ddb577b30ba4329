// The ready-made inputs of the page "Your cluster", and the saving of the current input in session storage.
// An input is a pasted text with `Choices`: what the user has added to it or corrected.

import { tryStorage } from '../../src/model/saved/tab_storage';
import type { Choices, Question } from '../../types/plan';
import type { PlannerInput } from '../workers/planner_service';

const STORAGE_KEY = 'highwater.cluster';
/** Browsers store about five million characters for an origin. */
export const MAX_STORED_CHARACTERS = 5_000_000;

export const NO_CHOICES: Choices = {
  down: {},
  caughtUp: [],
  minIsr: null,
  topicMinIsr: {},
  racks: {},
  addedBrokers: [],
  addedTopics: [],
  removedTopics: [],
  ignoredTopics: [],
  controllers: null,
  bandwidth: '',
  writeRate: '',
  throttle: '',
};

/** What the dialog for building a cluster by hand starts with. `copies` is the replication factor. */
export const BUILDER_START: PlannerInput = {
  text: '',
  choices: {
    ...NO_CHOICES,
    addedBrokers: [1, 2, 3],
    addedTopics: [{ name: 'orders', partitions: 3, copies: 3 }],
    topicMinIsr: { orders: 2 },
  },
};

/** The short paste that the start view shows, and what it asks about it. */
export const SAMPLE: { input: PlannerInput; question: Question } = {
  input: {
    text: `Topic: orders  PartitionCount: 1  ReplicationFactor: 3  Configs: min.insync.replicas=2
  Topic: orders  Partition: 0  Leader: 1  Replicas: 1,2,3  Isr: 1,2`,
    choices: NO_CHOICES,
  },
  question: { kind: 'what-if', target: 2, fault: 'stop' },
};

/** An invented cluster. Broker 1001 is outside the ISR of two partitions. */
export const EXAMPLE_PASTE = `kafka-1:9092 (id: 1001 rack: a isFenced: false) -> (
kafka-2:9092 (id: 1002 rack: b isFenced: false) -> (
kafka-3:9092 (id: 1003 rack: c isFenced: false) -> (
kafka-4:9092 (id: 1004 rack: a isFenced: false) -> (
kafka-5:9092 (id: 1005 rack: b isFenced: false) -> (
Topic: orders  PartitionCount: 6  ReplicationFactor: 3  Configs: min.insync.replicas=2
  Topic: orders  Partition: 0  Leader: 1001  Replicas: 1001,1002,1003  Isr: 1001,1002,1003
  Topic: orders  Partition: 1  Leader: 1002  Replicas: 1002,1003,1004  Isr: 1002,1003,1004
  Topic: orders  Partition: 2  Leader: 1003  Replicas: 1003,1001,1005  Isr: 1003,1005
  Topic: orders  Partition: 3  Leader: 1004  Replicas: 1004,1005,1003  Isr: 1004,1005,1003
  Topic: orders  Partition: 4  Leader: 1005  Replicas: 1005,1003,1001  Isr: 1005,1003
  Topic: orders  Partition: 5  Leader: 1001  Replicas: 1001,1002,1004  Isr: 1001,1002,1004
Topic: payments  PartitionCount: 3  ReplicationFactor: 2  Configs: min.insync.replicas=1
  Topic: payments  Partition: 0  Leader: 1002  Replicas: 1002,1004  Isr: 1002,1004
  Topic: payments  Partition: 1  Leader: 1004  Replicas: 1004,1005  Isr: 1004,1005
  Topic: payments  Partition: 2  Leader: 1005  Replicas: 1005,1002  Isr: 1005,1002
`;

/** Saves a text until the tab is closed. Returns false without one, or if storage is forbidden or full. */
export function saveInput(text: string | null, choices: PlannerInput['choices'], name?: string): boolean {
  const isSaved = tryStorage(() => {
    sessionStorage.removeItem(STORAGE_KEY);
    if (text !== null) sessionStorage.setItem(STORAGE_KEY, JSON.stringify({ text, choices, name }));
    return text !== null;
  });
  return isSaved ?? false;
}

export function loadSavedInput(): PlannerInput | null {
  const input = tryStorage(() => JSON.parse(sessionStorage.getItem(STORAGE_KEY) ?? 'null'));
  if (typeof input?.text !== 'string') return null;
  const { text, choices, name } = input;
  return { text, choices: { ...NO_CHOICES, ...choices }, ...(typeof name === 'string' && { name }) };
}
