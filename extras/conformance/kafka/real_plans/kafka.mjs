// @ts-check
// A real Kafka on loopback, operated only through shell commands. Each node has a folder that stands for its machine,
// and Kafka's scripts are small wrappers around the jars that the lab has downloaded.

import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

const CLUSTER_ID = 'SGlnaHdhdGVyLXBsYW5zMQ';
const FIRST_PORT = Number(process.env.HIGHWATER_FIRST_PORT ?? 27_100);
const PATIENCE_MS = 240_000;
const TOOLS = {
  'broker-api-versions': 'org.apache.kafka.tools.BrokerApiVersionsCommand',
  cluster: 'org.apache.kafka.tools.ClusterTool',
  configs: 'kafka.admin.ConfigCommand',
  'console-consumer': 'org.apache.kafka.tools.consumer.ConsoleConsumer',
  'console-producer': 'org.apache.kafka.tools.ConsoleProducer',
  'consumer-groups': 'org.apache.kafka.tools.consumer.group.ConsumerGroupCommand',
  'dump-log': 'org.apache.kafka.tools.DumpLogSegments',
  features: 'org.apache.kafka.tools.FeatureCommand',
  'get-offsets': 'org.apache.kafka.tools.GetOffsetShell',
  'leader-election': 'org.apache.kafka.tools.LeaderElectionCommand',
  'log-dirs': 'org.apache.kafka.tools.LogDirsCommand',
  'metadata-quorum': 'org.apache.kafka.tools.MetadataQuorumCommand',
  'reassign-partitions': 'org.apache.kafka.tools.reassign.ReassignPartitionsCommand',
  storage: 'kafka.tools.StorageTool',
  topics: 'org.apache.kafka.tools.TopicCommand',
  transactions: 'org.apache.kafka.tools.TransactionsCommand',
};

/** @param {number} id */
const directoryIdOf = (id) => Buffer.from(`directory-${id}`.padEnd(16)).toString('base64url');

/**
 * A tool spends most of its time loading classes, so its first run saves them to an archive for the later ones.
 * @type {(java: string, main: string, archive: string) => string}
 */
const toolScript = (java, main, archive) => `
  [ -f '${archive}' ] && exec ${java} -XX:SharedArchiveFile='${archive}' ${main} "$@"
  ${java} -XX:ArchiveClassesAtExit='${archive}'.$$ ${main} "$@"
  status=$?
  mv -f '${archive}'.$$ '${archive}' 2> /dev/null
  exit $status`;

export class Kafka {
  folder = mkdtempSync(join(tmpdir(), 'highwater-plans-'));

  /** @param {string} libs @param {number[]} brokers @param {number[]} voters */
  constructor(libs, brokers, voters, { dynamicQuorum = false } = {}) {
    const controller = (/** @type {number} */ id) => `127.0.0.1:${FIRST_PORT + 100 + id}`;
    const initialVoters = voters.map((id) => `${id}@${controller(id)}:${directoryIdOf(id)}`);
    this.formatOptions = dynamicQuorum ? `--initial-controllers ${initialVoters}` : '';
    this.nodes = [...new Set([...voters, ...brokers])];
    this.controllers = new Map(voters.map((id) => [id, controller(id)]));
    this.servers = brokers.map((id) => `127.0.0.1:${FIRST_PORT + id}`).join(',');
    const log = join(this.folder, 'log4j2.properties');
    writeFileSync(
      log,
      'rootLogger=ERROR,err\nappender.err.type=Console\nappender.err.name=err\nappender.err.target=SYSTEM_ERR\n',
    );
    const jvmOptions = '-Xmx256m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Xlog:disable';
    const java = `java ${jvmOptions} -Dlog4j2.configurationFile='${log}' -cp '${libs}/*'`;
    mkdirSync(join(this.folder, 'bin'));
    /** @param {string} name @param {string} body */
    const script = (name, body) =>
      writeFileSync(join(this.folder, `bin/kafka-${name}.sh`), `#!/bin/sh\n${body}\n`, { mode: 0o755 });
    for (const [name, main] of Object.entries(TOOLS))
      script(name, toolScript(java, main, join(libs, `../${name}.jsa`)));
    script('server-start', `${java} kafka.Kafka "$2" >> server.log 2>&1 < /dev/null &\necho $! > pid`);
    script('server-stop', 'kill "$(cat pid)"');
    for (const id of this.nodes) {
      const listeners = [
        ...(brokers.includes(id) ? [`PLAINTEXT://127.0.0.1:${FIRST_PORT + id}`] : []),
        ...(voters.includes(id) ? [`CONTROLLER://${controller(id)}`] : []),
      ];
      const settings = {
        'node.id': id,
        'process.roles': listeners.map((listener) => (listener.startsWith('PLAIN') ? 'broker' : 'controller')),
        listeners,
        'controller.listener.names': 'CONTROLLER',
        'listener.security.protocol.map': 'PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT',
        ...(dynamicQuorum
          ? { 'controller.quorum.bootstrap.servers': voters.map(controller) }
          : { 'controller.quorum.voters': voters.map((voter) => `${voter}@${controller(voter)}`) }),
        'log.dirs': join(this.machine(id), 'data'),
        'log.cleaner.dedupe.buffer.size': 2_100_000,
        'offsets.topic.num.partitions': 1,
        'initial.broker.registration.timeout.ms': PATIENCE_MS,
      };
      mkdirSync(join(this.machine(id), 'config'), { recursive: true });
      const lines = Object.entries(settings).map(([name, value]) => `${name}=${value}\n`);
      writeFileSync(join(this.machine(id), 'config/server.properties'), lines.join(''));
    }
  }

  /** @param {number} id */
  machine(id) {
    return join(this.folder, `node${id}`);
  }

  /** Runs commands in a shell, and throws unless all succeed. @param {string} commands @param {number} [node] */
  sh(commands, node) {
    const { status, stdout, stderr } = spawnSync('sh', ['-ec', commands], {
      cwd: node === undefined ? this.folder : this.machine(node),
      env: { ...process.env, PATH: join(this.folder, 'bin') + delimiter + process.env.PATH },
      encoding: 'utf8',
    });
    if (status !== 0) throw new Error(`${commands}\nexited with ${status}:\n${stdout}${stderr}`);
    return stdout;
  }

  /** @param {string} name A tool, and perhaps its subcommand. @param {string} options */
  tool(name, options) {
    return this.sh(`kafka-${name.replace(/ |$/, '.sh ')} --bootstrap-server ${this.servers} ${options}`);
  }

  /** Formats and starts new nodes, and waits for the brokers among them. @param {number[]} ids */
  async add(ids) {
    for (const id of ids)
      this.sh(`kafka-storage.sh format -t ${CLUSTER_ID} -c config/server.properties ${this.formatOptions}`, id);
    for (const id of ids) this.sh('kafka-server-start.sh -daemon config/server.properties', id);
    const brokers = ids.filter((id) => this.servers.includes(`:${FIRST_PORT + id}`));
    await until('the brokers run', () => {
      const listed = this.tool('broker-api-versions', '');
      return brokers.every((id) => listed.includes(`(id: ${id} `));
    });
  }

  /** @param {number} id */
  #pid(id) {
    const file = join(this.machine(id), 'pid');
    return existsSync(file) ? Number(readFileSync(file, 'utf8')) : undefined;
  }

  /** @param {number} id */
  async ended(id) {
    const state = () => spawnSync('ps', ['-o', 'stat=', '-p', String(this.#pid(id))], { encoding: 'utf8' }).stdout;
    await until(`node ${id} has ended`, () => /^\s*(Z|$)/.test(state()));
    rmSync(join(this.machine(id), 'pid'));
  }

  /** @param {number} id */
  async kill(id) {
    const pid = this.#pid(id);
    if (pid === undefined) return;
    spawnSync('kill', ['-9', String(pid)]);
    await this.ended(id);
  }

  /** Ends the nodes and deletes their files after a trial, even if interrupted. @param {() => Promise<void>} trial */
  async removeAfter(trial) {
    const interrupted = () => void this.#remove().then(() => process.exit(1));
    process.once('SIGINT', interrupted).once('SIGTERM', interrupted);
    try {
      await trial();
    } finally {
      process.off('SIGINT', interrupted).off('SIGTERM', interrupted);
      await this.#remove();
    }
  }

  async #remove() {
    for (const id of this.nodes) await this.kill(id);
    rmSync(this.folder, { recursive: true });
  }
}

/** A tool that fails counts as "not yet". @param {string} what @param {() => boolean} holds */
export async function until(what, holds) {
  let failure = '';
  for (const deadline = Date.now() + PATIENCE_MS; Date.now() < deadline; await sleep(3_000)) {
    try {
      if (holds()) return;
    } catch (error) {
      failure = String(error);
    }
  }
  throw new Error(`Waited in vain until ${what}. ${failure}`);
}
