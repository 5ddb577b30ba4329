// Texts of the "Your cluster" page, where users paste the output of Kafka's tools and ask what a fault would do. The
// answers themselves are worded by the planner, the Rust code that tries each question on a model of the pasted
// cluster.

import type { Fault, NoteKind, Role } from '../engine/plan';
import { pageWords } from './page';
import { plural } from './quantity';

export const clusterWords = {
  name: pageWords.yourCluster,
  headline: 'Bring your cluster, and ask what would happen.',
  subtitle:
    'May I restart this broker now? What if a rack fails? Will this reassignment end? Why does my lag not fall?',
  /** Introduces a shell script that users run against their real cluster. */
  scriptIntroduction: 'This script collects what the answers need. It changes nothing in your cluster.',
  pasteLabel: 'Paste or drop cluster.txt, or just the output of kafka-topics --describe',
  addLabel: 'Your paste is too long to edit here. What you put in this field is added to it.',
  placeholder: 'Topic: orders   Partition: 0   Leader: 1   Replicas: 1,2,3   Isr: 1,2',
  otherFormats:
    'Also read, alone or mixed: kafka-consumer-groups --describe, kcat -L, reassignment JSON, server.properties, topic configs, quorum status, log sizes, and log lines about the ISR.',
  privacyNote: 'What you paste stays in this browser.',
  readPaste: 'Read it',
  openFile: 'Open a file',
  tryExample: 'Try an example',
  buildByClicking: 'Build one by clicking',
  fromStage: 'Use the cluster on the stage',
  back: 'Back to the answers',
  busy: 'Trying it on a copy of your cluster…',
  tooLarge: (mebibytes: number) => `That is more than ${mebibytes} MiB. Highwater reads at most 64 MiB of text.`,
  failed: (detail: string) => `That did not work (${detail}). Your text is still here; try again.`,
  clusterReplaced: 'This replaced your previous cluster.',
  /** Follows `clusterReplaced`: merges the new paste into the previous cluster. */
  addInstead: 'Add it to that one instead',
  changePaste: 'Change the paste',
  editCluster: 'Edit the cluster',
  undo: 'Undo',
  share: 'Share',
  play: 'Play it on the stage',
  openOnStage: 'Open on the stage',
  questions: 'Questions',
  health: 'Health',
  weakSpots: 'Weak spots',
  rollingRestart: 'Plan all restarts',
  reassignment: 'Reassignment',
  controllers: 'Controllers',
  controllerStates: { active: '★ active', standby: 'standby', down: 'down', unknown: 'may be down' },
  lag: {
    name: 'Lag',
    group: 'Group',
    table: (group: string) => `Offsets of group ${group}`,
    titles: ['Partition', 'Saved offset', 'Log end', 'Lag', 'Member'],
  },
  rackFails: (rack: string) => `Rack ${rack} fails`,
  faults: { stop: 'Restart', crash: 'Crash', gone: 'Gone for good' } satisfies Record<Fault, string>,
  /** Replaces the buttons Restart and Crash for a broker that is not running. */
  start: 'Start',
  whatIf: 'What if?',
  broker: (id: number) => `Broker ${id}`,
  rack: (name: string) => `rack ${name}`,
  /** The label, for screen readers, of a button that belongs to one broker. */
  brokerButtonLabel: (action: string, id: number) => `${action} (broker ${id})`,
  /** Buttons that correct the planner's guess about a broker. "Late" means running, but out of the ISR. */
  markLate: 'Mark as late',
  markDown: 'Mark as down',
  markCaughtUp: 'Mark caught up',
  replicaCaughtUp: (role: Role, partition: string, id: number) =>
    `${role}: ${partition} on broker ${id}. Press when it has caught up.`,
  gridLabel: 'Replicas by broker and partition, as they are now',
  ifRestarted: 'If restarted now',
  filter: 'Find a topic',
  partitionsShown: (shown: number, all: number) => `${shown} of ${all} partitions, affected ones first`,
  showMore: 'Show more',
  lateHint: 'A late copy stays behind until you press it to say that it has caught up.',
  minIsr: 'min.insync.replicas',
  /** Buttons for the values 1, 2 and 3 complete the sentence. */
  minIsrMissing: 'min.insync.replicas is not in the text. Yours is',
  whatWasRead: 'What was read',
  /** The kinds of notes about the paste that are shown as warnings. */
  noteWarnings: {
    Guessed: 'guessed',
    Missing: 'missing',
    Conflict: 'in conflict',
    'Not understood': 'not understood',
  } satisfies Partial<Record<NoteKind, string>>,
  whatToDo: 'What to do',
  rates: {
    bandwidth: { label: 'Bandwidth of a broker', example: 'e.g. 1 Gbit/s' },
    writeRate: { label: 'Writes to all topics', example: 'e.g. 20 MB/s' },
    throttle: { label: 'Throttle', example: 'e.g. 50 MB/s' },
  },
  nothingToDo: 'Nothing to do',
  noSteps: 'No steps to offer',
  /** Ends a shortened list of partitions, and refers to the file that the button `saveAsText` downloads. */
  restInSavedText: '… The saved text names all.',
  morePartitions: (count: number) => `and ${count} more`,
  copy: 'Copy',
  copied: 'Copied',
  /** Shown in place of `copied` if the text could only be selected, not copied. */
  selected: 'Selected',
  saveAsText: 'Save as text',
  fileName: 'highwater-plan.txt',
  /** The form in which brokers and topics are edited by hand. */
  builder: {
    brokers: 'Brokers',
    topics: 'Topics',
    id: 'Id',
    rack: 'Rack',
    name: 'Name',
    partitions: 'Partitions',
    copies: 'Copies',
    minIsr: 'Min ISR',
    moreTopics: (count: number) => `${count} more topics are not listed here.`,
    addBroker: 'Add a broker',
    addTopic: 'Add a topic',
    remove: (what: string) => `Remove ${what}`,
    fieldLabel: (field: string, what: string) => `${field} of ${what}`,
    idTaken: 'Another broker has this id.',
    quorumSize: (count: number, combined: boolean) =>
      `${plural(count, 'controller')}${combined ? ' inside the brokers' : ''}`,
    /** The alternative to a `quorumSize`: the controllers of the paste or, if it has none, one that never fails. */
    asPasted: 'as pasted, or one that never fails',
    done: 'Done',
  },
};
