// @ts-check
// Working on a machine whose environment names a proxy.

import { spawnSync } from 'node:child_process';

/** wasm-bindgen's test runner calls its driver at this address, and `localhost` in NO_PROXY doesn't cover it. */
const LOOPBACK = '127.0.0.1';
const PROXY_VARIABLES = ['https_proxy', 'HTTPS_PROXY', 'http_proxy', 'HTTP_PROXY', 'all_proxy', 'ALL_PROXY'];

/** Exempts the tests' own servers from any proxy. Programs differ in which spelling they read first. */
export function bypassProxyForLoopback(env = process.env) {
  const { NO_PROXY: upper, no_proxy: lower } = env;
  /** A `*` exempts every host only if it stands alone. @param {string} hosts */
  const withLoopback = (hosts) =>
    hosts === '*' || hosts.split(',').includes(LOOPBACK) ? hosts : [hosts, LOOPBACK].filter(Boolean).join(',');
  env.NO_PROXY = withLoopback(upper || lower || '');
  env.no_proxy = withLoopback(lower || upper || '');
}

/** The set-up is synchronous, so another process makes the connection. @param {URL} proxy */
function acceptsConnections({ hostname, port, protocol }) {
  const code = `net.connect({ host: process.argv[1], port: process.argv[2], timeout: 3000 })
    .on('connect', () => process.exit(0))
    .on('timeout', () => process.exit(1))`;
  const address = [hostname.replace(/^\[|\]$/g, ''), port || (protocol === 'https:' ? '443' : '80')];
  return spawnSync(process.execPath, ['-e', code, ...address]).status === 0;
}

/**
 * A warning if the proxy can't be reached, about which npm and Cargo would be silent for minutes. It is no reason to
 * stop, because their caches may have everything.
 */
export function proxyWarning(env = process.env) {
  const name = PROXY_VARIABLES.find((variable) => env[variable]);
  const value = name && env[name];
  if (!value) return undefined;
  const url = value.includes('://') ? value : `http://${value}`;
  if (!URL.canParse(url) || acceptsConnections(new URL(url))) return undefined;
  // The whole URL may contain a password.
  const { host } = new URL(url);
  return `the proxy at ${host} can't be reached, so downloads may fail. Start it, or correct or unset ${name}.`;
}
