// @ts-check
// A minimal WebDriver client. Playwright drives only its own builds of Firefox and WebKit, and not the system's.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, mkdtempSync, openSync, readFileSync, rmSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { chromiumWebDriver, firefoxWebDriver, webKitDriver } from '../../../tools/run/browser.mjs';

/** @import { WebDriverSetup } from '../../../tools/run/browser.mjs' */

/** The key of an element's id in WebDriver's JSON. */
const ELEMENT = 'element-6066-11e4-a52e-4f735466cecf';
const PATIENCE_MS = Number(process.env.HIGHWATER_PATIENCE_MS ?? 120_000);

/** @type {Record<string, () => WebDriverSetup>} */
const BROWSERS = {
  firefox: firefoxWebDriver,
  webkit: () => ({ driver: webKitDriver(), capabilities: {} }),
  chromium: chromiumWebDriver,
};

/** @typedef {string | ((...args: any[]) => unknown)} Script A function that runs in the page, or its source. */

/**
 * Starts a driver, and through it a browser. If that fails, the error has what both have printed.
 * @param {string} program
 * @param {object} capabilities
 * @param {WebDriverSetup['env']} variables
 */
async function startSession(program, capabilities, variables) {
  const port = await freePort();
  // A pipe would keep this process alive for as long as any process of the browser has it open.
  const log = join(mkdtempSync(join(tmpdir(), 'highwater-driver-')), 'log');
  const logFile = openSync(log, 'w');
  const env = { ...process.env, ...variables };
  const driver = spawn(program, [`--port=${port}`], { env, stdio: ['ignore', logFile, logFile] });
  closeSync(logFile);
  process.once('exit', () => driver.kill());
  driver.unref();
  let ending = '';
  driver.on('error', ({ message }) => (ending = message)).on('exit', () => (ending = `${program} has ended`));
  /** @param {string} method @param {string} path @param {object} [body] */
  const call = async (method, path, body) => {
    const request = { method, headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) };
    const response = await fetch(`http://127.0.0.1:${port}${path}`, request);
    const { value } = await response.json();
    if (!response.ok) throw new Error(`${method} ${path}: ${value.error}: ${value.message}`);
    return value;
  };
  try {
    await until(async () => ending || call('GET', '/status'), 'the driver is ready');
    if (ending) throw new Error(ending);
    return { driver, call, session: await call('POST', '/session', { capabilities: { alwaysMatch: capabilities } }) };
  } catch (error) {
    driver.kill();
    throw new Error(`${/** @type {Error} */ (error).message}\n${readFileSync(log, 'utf8')}`.trim());
  } finally {
    rmSync(dirname(log), { recursive: true });
  }
}

/**
 * Starts a browser and its driver; `close` ends both.
 * @param {string} name
 * @param {object} [options] Further capabilities of the session.
 * @param {WebDriverSetup} [setup] By default that of the browser with this name.
 */
export async function openBrowser(name, options = {}, setup = BROWSERS[name]?.()) {
  if (setup?.driver === undefined) throw new Error(`There is no driver for ${name}. See web/test/README.md.`);
  const { driver, call, session } = await startSession(setup.driver, { ...setup.capabilities, ...options }, setup.env);
  const post = (/** @type {string} */ path, body = {}) => call('POST', `/session/${session.sessionId}/${path}`, body);
  /** @param {Script} script @param {unknown[]} args */
  const run = (script, ...args) => post('execute/sync', { script: `return (${script})(...arguments)`, args });
  /** Waits until the script returns an element. @param {Script} script */
  const find = (script) => until(() => run(script), `${script} finds an element`);
  return {
    version: `${name} ${session.capabilities.browserVersion}`,
    run,
    goto: (/** @type {string} */ url) => post('url', { url }),
    refresh: () => post('refresh'),
    /** @param {Script} script @param {string} text */
    press: async (script, text) => post(`element/${(await find(script))[ELEMENT]}/value`, { text }),
    /** @param {Script} script */
    click: async (script) => post(`element/${(await find(script))[ELEMENT]}/click`),
    /** Presses keys together, wherever the focus is. @param {string[]} keys */
    chord(...keys) {
      const actions = ['keyDown', 'keyUp'].flatMap((type) => keys.map((value) => ({ type, value })));
      return post('actions', { actions: [{ type: 'key', id: 'keyboard', actions }] });
    },
    /** Drags the mouse through points of the viewport. @param {{ x: number, y: number }[]} points */
    drag(points) {
      const [start, ...moves] = points.map(({ x, y }) => ({ type: 'pointerMove', x: Math.round(x), y: Math.round(y) }));
      const actions = [start, { type: 'pointerDown', button: 0 }, ...moves, { type: 'pointerUp', button: 0 }];
      return post('actions', { actions: [{ type: 'pointer', id: 'mouse', actions }] });
    },
    /** Sets the size of the page, without the browser's bars. @param {number} width @param {number} height */
    async resize(width, height) {
      const [extraWidth, extraHeight] = await run(() => [outerWidth - innerWidth, outerHeight - innerHeight]);
      await post('window/rect', { width: width + extraWidth, height: height + extraHeight });
    },
    async close() {
      await call('DELETE', `/session/${session.sessionId}`).finally(() => driver.kill());
    },
  };
}

async function freePort() {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = /** @type {import('node:net').AddressInfo} */ (server.address());
  await once(server.close(), 'close');
  return port;
}

/** Polls until `ask` gives a truthy value, and returns it. @param {() => Promise<any>} ask @param {string} what */
export async function until(ask, what) {
  for (const end = Date.now() + PATIENCE_MS; Date.now() < end; await sleep(200)) {
    const value = await ask().catch(() => false);
    if (value) return value;
  }
  throw new Error(`not within ${PATIENCE_MS / 1000} s: ${what}`);
}
