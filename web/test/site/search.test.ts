// The site's search, on the index as built. The searches of site_searches.json are model-written, and are older than
// the ranking. Those of symptom_searches.json and learner_searches.json are model-written too, and the ranking was
// tuned on them.

import { expect, it } from 'vitest';
import errorCodes from '../../../crates/replication/src/base/error_code.rs?raw';
import index from '../../../dist/assets/search.en.json?raw';
import questions from '../../../extras/site/search/questions.md?raw';
import { type SearchData, siteSearch } from '../../../extras/site/search/ranking';
import learners from '../fixtures/learner_searches.json';
import searches from '../fixtures/site_searches.json';
import symptoms from '../fixtures/symptom_searches.json';

const data: SearchData = JSON.parse(index);
const search = siteSearch(data);

const retrying =
  'WARN [Producer clientId=a] Got error produce response with correlation id 91 on topic-partition t-3, ' +
  'retrying (4 attempts left). Error:';

/** The paths of the results, from the site's top. */
const linksFor = (query: string) => search(query)?.pages.map(({ path }) => path.slice(1)) ?? [];

/** The same for the first three, without anchors. */
function firstThree(query: string): string[] {
  const links = linksFor(query).slice(0, 3);
  return links.map((link) => link.replace(/#.*/, ''));
}

it('at least 27 of thirty searches have the right page among the first three', () => {
  const missed = Object.entries(searches).flatMap(([query, wanted]) =>
    firstThree(query).some((path) => wanted.includes(path)) ? [] : `${query}: ${firstThree(query)}`,
  );
  expect(Object.keys(searches)).toHaveLength(30);
  expect(missed.length, missed.join('\n')).toBeLessThanOrEqual(3);
});

it('a plain description leads to its runbook, and to the cause that it names', () => {
  const missed = Object.entries(symptoms).flatMap(([query, wanted]) => {
    const links = linksFor(query).slice(0, 3);
    return links.some((link) => link.startsWith(`runbooks/${wanted}`)) ? [] : `${query}: ${links}`;
  });
  expect(missed).toEqual([]);
});

it('a symptom leads to its own cause, and not to one that shares its words', () => {
  const causes = {
    'messages deleted after 10 minutes although retention is 168 hours': 'records-missing/#cause-6',
    'consumer group offsets disappear after a day of inactivity': 'records-missing/#cause-3',
    'offsets.retention.minutes': 'records-missing/#cause-3',
    'Bug Report: Kafka in CrashLoop': 'under-replicated-partitions/#cause-8',
    'messages out of order after leader election': 'records-read-twice/#cause-3',
  };
  for (const [query, cause] of Object.entries(causes))
    expect([linksFor(query)[0], search(query)?.fits], query).toEqual([`runbooks/${cause}`, true]);
  expect(linksFor('Write data when one broker goes down').slice(0, 3)).toContain('runbooks/offline-partition/#cause-1');
});

it('a symptom is not taken for its opposite', () => {
  const onlyAcksAllFails = ['acks=1 works but acks=all stops any message being published', 'acks=all fails, acks=1 ok'];
  for (const query of onlyAcksAllFails) expect(firstThree(query), query).toContain('runbooks/not-enough-replicas/');
  expect(linksFor('kafka topics empty after pod restart')[0]).toBe('runbooks/records-missing/#cause-5');
});

it("Check's pages are found by their names", () => {
  const pages = { check: '?check', 'check my settings': '?check', 'your cluster': '?cluster', runbooks: 'runbooks/' };
  for (const [query, page] of Object.entries(pages)) expect(firstThree(query), query).toContain(page);
});

it('each story and each chapter of the essay has questions, and each list of questions has a page', () => {
  const pages = data.documents.filter(({ kind }) => kind === 'story' || kind === 'essay');
  const withQuestions = pages.flatMap(({ path, described }) => (described?.length ? path : []));
  expect(withQuestions).toEqual(pages.map(({ path }) => path));
  expect(questions.match(/(?<=^## )\S+/gm)?.toSorted()).toEqual(withQuestions.toSorted());
});

it('a question has its answer first, and not a page that shares its words', () => {
  const answers = {
    'how long does failover take': /^stories\/longest_log_does_not_win|#who-leads-next/,
    'why does my consumer not see messages that the producer sent successfully': /^stories\/high_watermark_waits/,
    'how many broker failures can replication factor 3 survive': /^stories\/more_copies_survive_more/,
    'no error from producer when two brokers are down with min.insync.replicas=2': /records-expire\/#cause-1/,
    'writes succeed but consumers see nothing while the ISR is below the minimum': /records-missing\/#cause-8/,
    OFFSET_NOT_AVAILABLE: /^errors\/OFFSET_NOT_AVAILABLE/,
  };
  for (const [query, answer] of Object.entries(answers)) {
    expect(linksFor(query)[0], query).toMatch(answer);
    expect(search(query)?.fits, query).toBe(true);
  }
});

it('a story is found by its topic and its captions, before a reference page with the same words', () => {
  const answers = {
    'orders.placed': /^stories\/the_life_of_a_batch/,
    'what happens if all replicas fail': /^stories\/every_replica_down_then_back/,
    'can the leader change over time': /#who-leads-next/,
  };
  for (const [query, answer] of Object.entries(answers)) {
    expect(linksFor(query)[0], query).toMatch(answer);
    expect(search(query)?.fits, query).toBe(true);
  }
  // Only a story's captions and the manual's examples have these names.
  for (const query of ['ord-1042', 'billing group', 'payments topic'])
    expect(linksFor(query)[0], query).toMatch(/^stories\//);
});

it("nine in ten of a learner's questions have a right page among the first three", () => {
  const missed = Object.entries(learners).flatMap(([query, wanted]) => {
    const links = linksFor(query).slice(0, 3);
    return links.some((link) => wanted.some((path) => link.startsWith(path))) ? [] : `${query}: ${links}`;
  });
  expect(missed.length, missed.join('\n')).toBeLessThanOrEqual(Object.keys(learners).length / 10);
});

it('a question that the site does not answer is a weak match', () => {
  const unanswered = [
    'how to serialize avro messages in the producer',
    'how do I configure SSL between brokers',
    'kafka streams join two topics window',
    'mirrormaker 2 replicate topic without prefix',
    'how to read the last n messages of a topic',
    'how to set ACL for a user on a topic',
    'delay a message for five minutes',
  ];
  expect(unanswered.filter((query) => search(query)?.fits)).toEqual([]);
});

it("an error leads to its own page or says that it has none, and never to another error's", () => {
  const ofEngine = errorCodes.match(/(?<== -?\d+ ")(?!NONE)\w+/g) ?? [];
  expect(data.errors.map(({ name }) => name)).toEqual(expect.arrayContaining([...ofEngine, 'OFFSET_NOT_AVAILABLE']));
  expect(ofEngine).toContain('OFFSET_NOT_AVAILABLE');
  for (const { name, exception } of data.errors) {
    const hasPage = data.documents.some(({ path }) => path === `/errors/${name}/`);
    for (const query of [name, name.toLowerCase(), `org.apache.kafka.common.errors.${exception}`]) {
      const found = search(query);
      const errors = found?.pages.flatMap(({ kind, title }) => (kind === 'error' ? title : []));
      expect([errors, found?.errorsWithoutPage], query).toEqual(hasPage ? [[name], []] : [[], [name]]);
    }
  }
});

it('an error without a page is not mistaken for another, in a log line, by its message or in words', () => {
  // The wording is that of Sender, Errors and librdkafka.
  const queries = {
    [`${retrying} CORRUPT_MESSAGE`]: 'CORRUPT_MESSAGE',
    'BROKER_NOT_AVAILABLE after a restart': 'BROKER_NOT_AVAILABLE',
    'The fetch session ID was not found.': 'FETCH_SESSION_ID_NOT_FOUND',
    'Broker: Unknown Producer Id': 'UNKNOWN_PRODUCER_ID',
    'Broker: Replica not available': 'REPLICA_NOT_AVAILABLE',
    'record list too large': 'RECORD_LIST_TOO_LARGE',
    'position out of range': 'POSITION_OUT_OF_RANGE',
  };
  for (const [query, name] of Object.entries(queries))
    expect([search(query)?.fits, search(query)?.errorsWithoutPage], query).toEqual([false, [name]]);
});

it("an error's whole name comes first, however it is written", () => {
  for (const query of [
    'not_enough_replicas',
    'NOT_ENOUGH_REPLCAS',
    '“NOT_ENOUGH_REPLICAS”',
    '\ufeff NotEnoughReplicasException\u00a0',
  ])
    expect(firstThree(query)[0], query).toBe('errors/NOT_ENOUGH_REPLICAS/');
});

it('an unknown word and a question without a subject find nothing', () => {
  expect(['giraffe', ' why is ? '].map(linksFor)).toEqual([[], []]);
});

it('a pasted log line leads to its runbook, whatever stands around it', () => {
  // The wording is that of Sender, Partition and librdkafka's rd_kafka_err2str.
  const pages = {
    '03:12:44,101 ERROR org.apache.kafka.common.errors.TimeoutException: Expiring 12 record(s) for a-7:120003 ms':
      'runbooks/records-expire/',
    [`${retrying} NOT_ENOUGH_REPLICAS (org.apache.kafka.clients.producer.internals.Sender)`]:
      'runbooks/not-enough-replicas/',
    [`${retrying} NOT_LEADER_OR_FOLLOWER`]: 'runbooks/not-leader-or-follower/',
    [`${retrying} MESSAGE_TOO_LARGE`]: 'errors/MESSAGE_TOO_LARGE/',
    'KafkaError{code=_MSG_TIMED_OUT,val=-192,str="Local: Message timed out"}': 'runbooks/records-expire/',
    '03:12:44 INFO Fencing broker 12 at epoch 8812 because its session has timed out.':
      'runbooks/isr-shrinks-and-expands/',
    // The same words come from clients, followers and controllers. The logger's prefix tells them apart.
    '[RaftManager id=7] Connection to node 8 (a/10.1.1.1:9093) could not be established. Node may not be available.':
      'runbooks/no-active-controller/',
    '[Producer clientId=a] Connection to node 8 (a/10.1.1.1:9092) could not be established. Node may not be available.':
      'runbooks/topic-not-in-metadata/',
    // Source: errors.go of Sarama.
    'kafka server: Request exceeded the user-specified time limit in the request': 'errors/REQUEST_TIMED_OUT/',
    'Server error InvalidReplicationFactor': 'errors/INVALID_REPLICATION_FACTOR/',
  };
  expect(Object.keys(pages).map((line) => firstThree(line)[0])).toEqual(Object.values(pages));
});

it('"not" and "error" change nothing', () => {
  expect(firstThree('error: consumer not rebalancing')).toEqual(firstThree('consumer rebalancing'));
});

it('pages for contributors come last', () => {
  const forContributors = `architecture front-end contributing extending inside-the-engine inside-the-page
    console-and-planner lab site tests messages releases translations`.split(/\s+/);
  const isForContributors = linksFor('sweep').map((link) =>
    forContributors.some((name) => link.includes(`manual/${name}/`)),
  );
  // Otherwise the page would show only the first three.
  expect(search('sweep')?.fits).toBe(true);
  expect(isForContributors).toContain(true);
  expect(isForContributors).toEqual(isForContributors.toSorted());
});
