// What the console says in its own voice, as opposed to what Kafka's tools print.

const list = (names: readonly string[]) => names.join(', ');

export const terminalWords = {
  command: 'Kafka command',
  placeholder: 'Type or paste a Kafka command',
  record: 'Record to send',
  recordPlaceholder: 'Each line is a record',
  run: 'Run',
  send: 'Send',
  stop: 'Stop',
  suggestions: 'Suggestions',
  transcript: 'Commands and their output',
  runningOutput: (command: string) => `Output of ${command}`,
  waitingForRecords: 'Waiting for records. The prompt is free meanwhile.',
  failed: 'failed',
  notInEffect: 'undone, or later than the moment shown',
  save: 'Save',
  saveAndRun: 'Save and run',
  cancel: 'Cancel',
  earlierLines: (count: number) => `${count} earlier lines are not shown. Narrow the output with grep or head.`,
} as const;

export const notes = {
  help: (tools: string) => `Kafka's tools (each has --help):
${tools}

Story lines:  crash b1, stop b1, start b1 and all others
Time:         sleep 10 lets ten seconds of model time pass
Files:        edit FILE, cat, ls, rm, > FILE, < FILE, <<EOF
Text:         echo, printf, seq, grep, head, tail, wc -l, sort
Keys:         Tab completes, Up and Down recall, Ctrl+C stops
`,
  seeHelp: (tool: string) => `${tool} --help lists its flags.`,
  didYouMean: (word: string) => `Did you mean ${word}?`,
  removedFlag: (flag: string, instead: string) => `This tool no longer has --${flag}. Use --${instead}.`,
  strayWords: (words: readonly string[]) => `Kafka ignores words that belong to no flag: ${list(words)}.`,
  ignored: (names: readonly string[]) => `Not modelled, so without effect here: ${list(names)}.`,
  notModelled: (what: string) => `Not modelled: ${what}. Nothing was done.`,
  unknownTool: (name: string) => `${name} is not modelled. Type help for the tools that are.`,
  unknownCommand: (name: string) => `${name}: command not found. Type help for what runs here.`,
  processCommand: (name: string) =>
    `${name} is not modelled. Brokers go down and up by stop b1, crash b1 and start b1.`,
  whichBroker: (action: string, brokers: readonly string[]) =>
    brokers.length === 0
      ? `There is no broker to ${action}.`
      : `This script acts on the machine it runs on. Say which broker: ${list(brokers.map((broker) => `${action} ${broker}`))}.`,
  whichController: 'Say which controller: put node.id=N into that file, or name it like c4.properties.',
  noSuchVoter: 'No voter has this id and directory id. describe --replication lists both. Nothing was done.',
  askBroker: (broker: string) =>
    `Here, --bootstrap-server ${broker} prints what that broker believes, without the controller.`,
  usage: (usage: string) => `This console understands: ${usage}`,
  watch: 'The command ran once. For output that follows the run, choose the tool in the list above.',
  unclosedQuote: (text: string) => `A quote is not closed: ${text}`,
  unclosedDocument: (marker: string) => `The text after << needs a last line ${marker}.`,
  unsupportedSyntax: (text: string) => `This console has no loops, subshells or command substitution: ${text}`,
  missingWord: (operator: string) => `Something is missing beside ${operator}.`,
  skippedOutput: 'Pasted lines without a prompt were taken for output and skipped.',
  tooLarge: (what: string, limit: number) => `The console takes at most ${limit} ${what} at once.`,
  noFile: (name: string) => `There is no file ${name} here. Create it with: edit ${name}`,
  noProperties: (name: string) => `There is no file ${name} here, so no settings were read from it.`,
  fillIn: (name: string) => `There is no file ${name} here yet. Paste or write it in the editor.`,
  stopped: 'Stopped. This line changed nothing, and the lines after it were not run.',
  noAnswer: 'No answer after 90 s of model time; Kafka’s tool would time out. The request may still take effect.',
  noCluster: 'No cluster is running.',
  noLeader: (partition: string) => `${partition} has no leader. Kafka’s tool would time out. Nothing was deleted.`,
  noPartition: (partition: string) => `There is no partition ${partition}. Nothing was done.`,
  noMatch: (pattern: string) => `No topic matches ${pattern}. Waiting for one to appear is not modelled.`,
  emptyFile: 'The file names nothing to work on.',
  autoCreated: (topic: string) => `Topic ${topic} was created with the defaults, as auto.create.topics.enable does.`,
  onlyModelledSettings: 'Only the settings that the model has are listed.',
  oneBroker: 'dynamic settings of a single broker (--entity-default sets them for all)',
  staticSetting: 'A broker reads this when it starts. Here you can change it with: config process b1 NAME=VALUE',
  producing: 'Each line you enter is a record. Ctrl+C or Stop ends the producer.',
  stillSending: 'Some records have no answer yet; the producer stays until they have one.',
  consumerEnded: 'The consumer was ended after the last record, so that its output could be passed on.',
} as const;
