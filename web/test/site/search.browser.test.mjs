// @ts-check
// The site's search. The searches of site_searches.json are model-written, and are older than the ranking. Those
// of symptom_searches.json are model-written too, and the ranking was tuned on them.

import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { openPage, openSite } from '../browser/site.mjs';
import searches from '../fixtures/site_searches.json' with { type: 'json' };
import symptoms from '../fixtures/symptom_searches.json' with { type: 'json' };

const site = await openSite();
after(() => site.close());
const top = site.siteAddress;
const { page, problems } = await openPage(site);

/** @param {string} path */
async function openSearch(path) {
  await page.goto(top + path);
  await page.locator('#results a').first().waitFor();
}

/** Types each query, and returns the paths of its first three results. @param {string[]} queries */
async function firstThree(queries, withAnchors = false) {
  const found = await page.evaluate((queries) => {
    const input = /** @type {HTMLInputElement} */ (document.querySelector('main input'));
    return queries.map((query) => {
      input.value = query;
      input.dispatchEvent(new Event('input'));
      return [...document.querySelectorAll('#results a')].slice(0, 3).map((link) => `${link.getAttribute('href')}`);
    });
  }, queries);
  return found.map((links) => links.map((link) => link.slice(top.length).replace(withAnchors ? '' : /#.*/, '')));
}

test('at least 27 of thirty searches have the right page among the first three', async (context) => {
  await openSearch('search/?q=isr');
  const found = await firstThree(Object.keys(searches));
  const missed = Object.entries(searches).flatMap(([query, wanted], index) =>
    wanted.some((path) => found[index]?.includes(path)) ? [] : `${query}: ${found[index]}`,
  );
  context.diagnostic(`${found.length - missed.length} of ${found.length}. ${missed.join('; ')}`);
  assert.equal(found.length, 30);
  assert.ok(missed.length <= 3, missed.join('\n'));
});

test('a plain description leads to its runbook, and to the cause that it names', async () => {
  await openSearch('search/?q=isr');
  const found = await firstThree(Object.keys(symptoms), true);
  const missed = Object.entries(symptoms).flatMap(([query, wanted], index) =>
    found[index]?.some((link) => link.startsWith(`runbooks/${wanted}`)) ? [] : `${query}: ${found[index]}`,
  );
  assert.deepEqual(missed, []);
});

test('when no page fits, the search says so and lists the symptoms', async () => {
  await openSearch('search/?q=isr');
  const list = page.locator('#symptoms');
  assert.ok(await list.isHidden());
  for (const query of ['giraffe', 'kerberos keytab renewal on the schema registry']) {
    await firstThree([query]);
    assert.match(`${await page.locator('main [role=status]').textContent()}`, /^No pages match/, query);
    assert.ok(await list.getByRole('link', { name: 'Under-replicated partitions' }).isVisible());
  }
});

test("an error's whole name comes first, however it is written", async () => {
  await openSearch('search/?q=isr');
  const queries = ['not_enough_replicas', '“NOT_ENOUGH_REPLICAS”', '\ufeff NotEnoughReplicasException\u00a0'];
  for (const [first] of await firstThree(queries)) assert.equal(first, 'errors/NOT_ENOUGH_REPLICAS/');
  assert.deepEqual(await firstThree(['giraffe', ' why is ? ']), [[], []]);
});

test('a pasted log line leads to its runbook, whatever stands around it', async () => {
  // The wording is that of Sender, Partition and librdkafka's rd_kafka_err2str.
  const retrying =
    'WARN [Producer clientId=a] Got error produce response with correlation id 91 on topic-partition t-3, ' +
    'retrying (4 attempts left). Error:';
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
  await openSearch('search/?q=isr');
  const found = await firstThree(Object.keys(pages));
  assert.deepEqual(
    found.map(([first]) => first),
    Object.values(pages),
  );
});

test('"not" and "error" change nothing, a term gets its definition, and pages for contributors come last', async () => {
  await openSearch('search/?q=what+is+ISR');
  assert.match(
    (await page.locator('#results li').first().textContent()) ?? '',
    /Definition.*In-sync replicas: the leader/,
  );
  assert.match(
    (await page.locator('#results a').first().getAttribute('href')) ?? '',
    /learn\/#a-follower-falls-behind$/,
  );
  const [plain, withWeakWords] = await firstThree(['consumer rebalancing', 'error: consumer not rebalancing']);
  assert.deepEqual(withWeakWords, plain);
  await firstThree(['sweep']);
  const links = await page.locator('#results a').evaluateAll((links) => links.map((link) => Object(link).href));
  const forContributors = `architecture front-end contributing extending inside-the-engine inside-the-page
    console-and-planner lab site tests messages releases`.split(/\s+/);
  const isForContributors = links.map((link) => forContributors.some((name) => link.includes(`manual/${name}/`)));
  assert.ok(isForContributors.includes(true));
  assert.deepEqual(isForContributors, isForContributors.toSorted());
});

test("the header's field searches in the page's language, and the query stays in the address", async () => {
  await page.goto(`${top}es/errors/`);
  await page.getByRole('searchbox').fill('disco lleno');
  await page.keyboard.press('Enter');
  await page.getByRole('link', { name: /disco/ }).first().click();
  await page.waitForURL(`${top}es/runbooks/disk-full/`);
  await openSearch(`zh/search/?q=${encodeURIComponent('磁盘满了怎么办')}`);
  assert.equal(await page.locator('#results a').first().getAttribute('href'), `${top}zh/runbooks/disk-full/`);
  await page.getByRole('searchbox').fill('<b>acks');
  assert.equal(new URL(page.url()).searchParams.get('q'), '<b>acks');
  assert.deepEqual(problems, []);
});

test('a search that cannot be loaded says so, and Enter tries again', async () => {
  await page.route('**/search.en.json', (route) => route.fulfill({ status: 503 }));
  await page.goto(`${top}search/?q=acks`);
  await page.getByText('could not be loaded').waitFor();
  await page.unrouteAll();
  await page.getByRole('searchbox').press('Enter');
  await page.locator('#results a').first().waitFor();
});
