// @ts-check
// The page takes the engine from its xz copy, and from the plain file if a server does not have that.

import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { crashBroker, desktop, runText } from './controls.mjs';
import { engineThere, of, openEmbed, openPage, openSite } from './site.mjs';

const site = await openSite();
after(() => site.close());

for (const { name, answer, fetched } of [
  { name: 'is served', answer: null, fetched: ['xz'] },
  { name: 'is missing', answer: { status: 404 }, fetched: ['xz', 'wasm'] },
  { name: 'is answered with a page', answer: { contentType: 'text/html', body: 'Home' }, fetched: ['xz', 'wasm'] },
]) {
  test(`the engine starts when its packed copy ${name}`, async () => {
    const { page } = await openPage(site);
    /** @type {string[]} */
    const endings = [];
    page.on('request', (request) => endings.push(...(request.url().match(/(?<=\.)xz$|(?<=playground\.)wasm$/) ?? [])));
    if (answer !== null) await page.route('**/*.xz', (route) => route.fulfill(answer));
    await page.goto(site.firstStory);
    await engineThere(page);
    assert.deepEqual(endings, fetched);
    await page.close();
  });
}

test('free play runs while the deferred parts are still on their way', async () => {
  const { page, problems } = await openPage(site, desktop);
  /** @type {string[]} */
  const kinds = [];
  await page.route('**/*.{tools,checks,extras}.wasm', (route) => void kinds.push(route.request().resourceType()));
  await page.goto(`${site.address}`);
  await engineThere(page);
  await crashBroker(page, 1);
  assert.match((await of(page, 'text')) ?? '', /crash b1/);
  assert.deepEqual([kinds, problems], [['fetch', 'fetch', 'fetch'], []]);
  await page.close();
});

test('a story with a quorum says so when the deferred part is missing, and opens once it is there', async () => {
  const { page } = await openEmbed(site, '');
  await page.route('**/*.extras.wasm', (route) => route.fulfill({ status: 404 }));
  await page.evaluate(() => {
    const story = '<script type="text/x-highwater">cluster brokers=1 controllers=3</script>';
    document.body.innerHTML = `<highwater-playground>${story}</highwater-playground>`;
  });
  await page.getByText(/status 404 for .*extras\.wasm/).waitFor();
  await page.unroute('**/*.extras.wasm');
  await page.getByRole('button', { name: /again/ }).click();
  await engineThere(page);
  await page.close();
});

test('a deferred function that is needed without warning is loaded on the spot', async () => {
  const { page } = await openPage(site, desktop);
  await page.route('**/*.extras.wasm', (route) =>
    route.request().resourceType() === 'xhr' ? route.continue() : route.abort(),
  );
  await page.goto(`${site.address}`);
  await engineThere(page);
  await runText(page, 'cluster brokers=1 controllers=3');
  await page.waitForFunction(
    () => document.querySelector('highwater-playground')?.text?.includes('controllers=3'),
    null,
    { polling: 100 },
  );
  await page.close();
});
