// The page's main path in Firefox: free play; the first story stands, plays forwards and backwards before and after the
// engine is there, a record is produced, a broker is crashed by its menu, and the reason is asked for.

import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { preview } from 'vite';
import { pasted, writeOneFileForms } from '../fixtures/one_file_forms.mjs';
import { openFirefox, until } from './driver.mjs';

/** WebDriver's code for the key. */
const ENTER = '\uE007';

let server;
let firefox;

before(async () => {
  server = await preview({
    configFile: 'web/vite.config.mjs',
    logLevel: 'warn',
    base: '/some/where/',
    preview: { host: '127.0.0.1', port: 4390, strictPort: false },
  });
  firefox = await openFirefox();
});
after(async () => {
  await firefox?.close();
  await server.close();
});

const of = (what) => firefox.run((what) => document.querySelector('highwater-playground')[what], what);
const text = (selector) =>
  firefox.run(
    (selector) => document.querySelector('highwater-playground').shadowRoot?.querySelector(selector)?.textContent ?? '',
    selector,
  );
/** A script that finds the button whose name is as the pattern says. */
const button = (name) =>
  `() => [...document.querySelector('highwater-playground').shadowRoot.querySelectorAll('button, [role=button], ` +
  `[role=tab]')].find((one) => (one.getAttribute('aria-label') ?? one.textContent).trim().match(/^${name}$/) && ` +
  'one.checkVisibility())';
const within = (selector) =>
  `() => document.querySelector('highwater-playground').shadowRoot.querySelector('${selector}')`;

test('free play: a record becomes safe, the leader is replaced and comes back', async () => {
  const told = (headline) => until(async () => (await text('#headline')) === headline, headline);
  await firefox.goto(server.resolvedUrls.local[0]);
  await until(() => of('digest'), 'the engine is there');
  assert.equal(await of('playing'), 'forwards');
  await firefox.click(button('Send a record'));
  await told('Record D is safe.');
  await firefox.click(button('Crash: broker 1'));
  await told('Broker 2 is now the leader.');
  await firefox.click(button('Start it again: broker 1'));
  await told('Broker 1 is back in sync.');
  const copies = await firefox.run(() =>
    [...document.querySelector('highwater-playground').shadowRoot.querySelectorAll('[aria-label^="Offset 3,"]')].map(
      (record) => {
        const { x, width, bottom } = record.getBoundingClientRect();
        return { x, isInViewport: width >= 40 && bottom < innerHeight };
      },
    ),
  );
  assert.deepEqual(copies, Array(3).fill({ x: copies[0].x, isInViewport: true }), 'three copies in one column');
});

test('the main path of the page', async () => {
  await firefox.goto(`${server.resolvedUrls.local[0]}?story=the_life_of_a_batch`);
  await firefox.run(() => {
    // The driver's scripts have a window of their own; the document is the same.
    const { dataset } = document.documentElement;
    dataset.problems = '';
    const add = (problem) => {
      dataset.problems += `${problem}\n`;
    };
    addEventListener('error', ({ message }) => add(message));
    addEventListener('unhandledrejection', ({ reason }) => add(reason));
  });
  await until(() => of('position'), 'a story stands');
  const begin = await of('position');
  await firefox.click(button('Next step'));
  await until(async () => (await of('position')) > begin, 'it plays');
  await until(async () => (await of('playing')) === null, 'it stops at the next caption');
  await until(() => of('digest'), 'the engine is there');

  await firefox.click(button('Inspect'));
  const position = await of('position');
  const digest = await of('digest');
  await firefox.click(button('Step'));
  await until(async () => (await of('position')) === position + 1, 'one step on');
  await firefox.click(button('Step back'));
  await until(async () => (await of('position')) === position, 'one step back');
  assert.equal(await of('digest'), digest);

  await firefox.click(within('[role=tab][data-name=Produce]'));
  await firefox.press(within('[name=key]'), 'x');
  await firefox.click(button('Send'));
  await until(async () => /once every in-sync replica had it/.test(await text('.log')), 'the record is acknowledged');
  assert.match(await of('text'), /produce orders\.placed key=ord-1045x/);
  assert.match(await text('.why'), /orders\.placed-0/);

  await firefox.click(within('.st-who'));
  await until(async () => /Crash/.test(await text('dialog.menu')), 'the menu of broker 1');
  await firefox.click(button('Crash .kill[^]*'));
  await until(
    async () => /Leadership moved from broker 1 to broker 2/.test(await text('.log')),
    'another leader is elected',
    120_000,
  );
  await firefox.run(() => document.querySelector('highwater-playground').pause());
  assert.equal(await firefox.run(() => document.documentElement.dataset.problems), '');
});

test('an embed in a narrow place plays from its reel', async () => {
  await firefox.goto(
    `${server.resolvedUrls.local[0]}index.html?story=replication_factor_one&controls=minimal&theme=dark`,
  );
  await until(() => of('position'), 'a story stands');
  const begin = await of('position');
  await firefox.run(() => document.querySelector('highwater-playground').play());
  await until(async () => (await of('position')) > begin + 5, 'it plays');
  assert.equal(await of('digest'), null);
});

test('from the disk: highwater.html, and the one-file script in a plain script tag', async (t) => {
  const files = await writeOneFileForms();
  const told = (pattern) => until(async () => pattern.test(await text('#headline')), String(pattern));

  await t.test('free play', async () => {
    await firefox.goto(files.page);
    await until(() => of('digest'), 'the engine is there');
    await firefox.click(button('Send a record'));
    await told(/^Record D is safe/);
  });

  await t.test('the console', async () => {
    await firefox.click(button('Inspect'));
    await until(() => text('.side'), 'the dock is open');
    await firefox.click(button('Console'));
    await until(() => text('.command-line'), 'the console is open');
    await firefox.press(within('.command-line textarea'), `kafka-topics --describe${ENTER}`);
    await until(async () => /PartitionCount: 1/.test(await text('[role=log][aria-label^=Commands]')), 'the output');
  });

  await t.test('a story', async () => {
    await firefox.goto(`${files.page}?story=replication_factor_one`);
    await told(/^The notes topic has one replica/);
    const begin = await of('position');
    await firefox.click(button('Next step'));
    await until(async () => (await of('position')) > begin, 'it plays');
  });

  await t.test('a paste, answered in a worker', async () => {
    await firefox.run(() => {
      // The page answers on its main thread if the worker fails, so the worker's reply is watched for.
      const script = document.createElement('script');
      script.text = `Worker = class extends Worker {
        constructor(...all) {
          super(...all);
          this.addEventListener('message', () => { document.documentElement.dataset.worker = 'replied'; });
        }
      }`;
      document.head.append(script);
    });
    await firefox.click(button('Your cluster'));
    const cluster = `(${within('.cluster-page')})().shadowRoot`;
    await until(() => firefox.run(`() => ${cluster}.querySelector('#paste') !== null`), 'the field for the paste');
    await firefox.press(`() => ${cluster}.querySelector('#paste')`, pasted.text);
    await firefox.click(`() => ${cluster}.querySelector('.entry .primary')`);
    await until(async () => (await firefox.run(`() => ${cluster}.textContent`)).includes(pasted.answer), 'the answer');
    assert.equal(await firefox.run(() => document.documentElement.dataset.worker), 'replied');
  });

  await t.test('a plain script tag', async () => {
    await firefox.goto(files.embed);
    await told(/^The notes topic has one replica/);
    const begin = await of('position');
    await firefox.click(button('Next step'));
    await until(async () => (await of('position')) > begin, 'it plays');
  });
});
