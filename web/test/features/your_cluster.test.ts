// The page "Your cluster" on the real planner: what it shows of a paste, and what its controls change.

import { describe, expect, it, vi } from 'vitest';
import readings from '../../../extras/operator/paste/tests/forms/readings.json';
import kafka from '../../../extras/operator/planner/tests/files/kafka.yaml?raw';
import nodePool from '../../../extras/operator/planner/tests/files/node-pool.yaml?raw';
import { serve } from '../../features/workers/planner_service';
import { analysisView } from '../../features/your_cluster/answers';
import { builderForm } from '../../features/your_cluster/builder';
import { loadSavedInput, saveInput } from '../../features/your_cluster/inputs';
import { ClusterModel } from '../../features/your_cluster/model';
import { pasteForm } from '../../features/your_cluster/paste_form';
import { englishWords as words } from '../../src/text/words';
import { openPage } from '../fixtures/page';
// @ts-expect-error: a script without types.
import { plannerModule } from '../fixtures/planner_in_node.mjs';
import { partsOf } from '../fixtures/shapes';
import { View } from '../fixtures/view';

const files = import.meta.glob<string>('../../../extras/operator/{paste/tests/forms,planner/tests/pastes}/*', {
  query: '?raw',
  import: 'default',
});
const form = (name: string) => files[`../../../extras/operator/paste/tests/forms/${name}`]?.() ?? expect.unreachable();
const example = (name: string) =>
  files[`../../../extras/operator/planner/tests/pastes/${name}.txt`]?.() ?? expect.unreachable();

/** Broker 3 is late in billing-1 only. */
const CLUSTER = `k1:9092 (id: 1 rack: east)
k2:9092 (id: 2 rack: east)
k3:9092 (id: 3 rack: west)
k4:9092 (id: 4 rack: west)
Topic: billing PartitionCount: 2 ReplicationFactor: 3 Configs: min.insync.replicas=2
Topic: billing Partition: 0 Leader: 4 Replicas: 4,3,1 Isr: 4,1,3
Topic: billing Partition: 1 Leader: 1 Replicas: 1,3,2 Isr: 1,2\n`;

function openCluster() {
  let openedStory = '';
  const openOnStage = (story: string) => {
    openedStory = story;
  };
  const model = new ClusterModel(words, () => {}, openOnStage);
  Object.assign(model.planner, { areWorkersForbidden: true, load: async () => ({ module: plannerModule, serve }) });
  const answered = async () => {
    do await new Promise((resolve) => setTimeout(resolve));
    while (model.state.pendingInput !== null);
  };
  const view = new View(() => {
    const { analysis, pasteFieldText, builderOpen } = model.state;
    if (analysis === null || pasteFieldText !== null) return pasteForm(words, model, null);
    const answer = analysisView(words, model, analysis, { openOnStage, findLoss() {} });
    return [answer, builderOpen ? builderForm(words, model, analysis) : null];
  }, answered);
  return {
    model,
    view,
    headline: () => view.text('.headline'),
    async paste(content: string | Blob[]) {
      await model.importText(content);
      await answered();
    },
    /** Gives another page what this one would find after a reload. */
    async reloaded() {
      const items = new Map<string, string>();
      const storage = { getItem: items.get.bind(items), setItem: items.set.bind(items), removeItem() {} };
      vi.stubGlobal('sessionStorage', storage);
      const { storableText, input } = model.state.analysis ?? expect.unreachable();
      saveInput(storableText, input.choices, input.name);
      const next: ReturnType<typeof openCluster> = openCluster();
      await next.model.restore(loadSavedInput() ?? expect.unreachable());
      await vi.waitUntil(() => next.model.state.analysis, { timeout: 60_000, interval: 1 });
      return next;
    },
    async onStage() {
      await view.press('Experiment with this cluster');
      return openPage({ text: openedStory });
    },
  };
}

function inUtf16(text: string): Blob {
  return new Blob([Uint16Array.from({ length: text.length }, (_, index) => text.charCodeAt(index))]);
}

describe('a file', () => {
  it.each(Object.entries(readings))('%s is read, also in UTF-16 with CRLF and other blanks', async (name, reading) => {
    const text = await form(name);
    const windows = `\ufeff${text.replaceAll('\n', '\r\n').replaceAll('\t', '\u00a0 ')}`;
    for (const file of [new Blob([text]), inUtf16(windows)]) {
      const { view, paste } = openCluster();
      await paste([file]);
      const partitions = view.all('.grid .number').map(({ attributes: { title = '' } }) => {
        const [partition, leader, replicas, isr, elr] = title.split(/ \w+: /);
        const sortedIsr = isr?.split(',').sort().join();
        return [partition, leader === 'none' ? '-' : leader, replicas, sortedIsr || '-', elr || '-'].join(' ');
      });
      expect(partitions).toEqual(reading.partitions);
      expect(view.texts('.grid .id').map(Number)).toEqual(reading.brokers);
      expect(view.texts('.grid .id.off').map(Number)).toEqual(reading.down);
      for (const said of reading.says) expect(view.text('.notes')).toContain(said);
    }
  });

  it('that cannot be read stays in the field', async () => {
    const { view, paste } = openCluster();
    await paste(CLUSTER);
    await paste([new Blob(['<img src=x> hello'])]);
    expect(view.text('[role=alert]')).toContain('Not understood: line 1');
    expect(view.all('#paste')[0]?.attributes.value).toBe('<img src=x> hello');
  });
});

it('warns of a line that does not fit, and answers about several nodes together', async () => {
  const { view, paste, headline } = openCluster();
  await paste(await example('03-later-shrink'));
  expect(headline()).toContain('Is the cluster healthy? Unknown.');
  expect(view.text('.paste-warnings')).toContain('orders-0 (line 5)');

  await paste(await example('13-two-brokers-gone'));
  await view.press('What if? (broker 4)');
  await view.press('Gone for good');
  expect(headline()).toContain('What if broker 4 is gone for good?');
  await view.fill('Together with…', 'Broker 5');
  expect(headline()).toContain('What if brokers 4 and 5 are gone for good?');
  expect(view.texts('.grid .chosen .id')).toEqual(['4', '5']);
  expect([view.all('.steps li').length, view.all('.paste-warnings')]).toEqual([3, []]);
  await view.press('What if? (controller 902)');
  expect(headline()).toContain('May I restart controller 902 now? Yes.');
});

it('lets an assumed fact be changed in place, and keeps it through a reload', async () => {
  const { view, paste, headline, reloaded } = openCluster();
  await paste(`${CLUSTER}acks=\${ACKS}`);
  await view.press('What if? (broker 4)');
  expect(headline()).toContain("Line 8 doesn't give a clear value for acks.");
  expect(view.all('.facts')[0]?.attributes['aria-label']).toBe('The facts behind this answer');
  await view.fill('acks', 'all', '.facts');
  expect(headline()).toContain('Yes, if the assumptions in the table hold');
  await view.fill('Storage', 'ephemeral', '.facts');
  expect(headline()).toContain('Not safely: a broker comes back with an empty disk.');
  const next = await reloaded();
  await next.view.press('Weak spots');
  expect(next.headline()).toContain('The storage is ephemeral');
  await next.view.fill('Storage', 'As in the paste', '.facts');
  expect(next.view.texts('.facts [data-origin=assumed] dt')).toContain('Storage');
});

it('gives a move its throttle and duration from typed rates, and warns of a throttle that is too low', async () => {
  const { view, paste, headline } = openCluster();
  const sizes = '{"brokers":[{"broker":4,"logDirs":[{"partitions":[{"partition":"billing-0","size":900000000000}]}]}]}';
  await paste(`${CLUSTER}${sizes}\n{"partitions":[{"topic":"billing","partition":0,"replicas":[4,3,2]}]}`);
  await view.fill('Bandwidth per broker', '1 Gbit/s');
  const commands = view.all('.steps code').map(({ attributes }) => attributes.textcontent);
  expect(commands.join('\n')).toContain('--throttle 63000000');
  expect(headline()).toContain('Copying 900 GB takes about 4 h');
  await view.fill('Writes to all topics', '20 mb/s');
  await view.fill('Throttle', 'slow');
  expect(view.text('[role=alert]')).toContain('The throttle "slow" is not valid');
  await view.fill('Writes to all topics', 'billing=20 MB/s');
  await view.fill('Throttle', '5MB/s');
  expect(headline()).toContain('Not with this throttle.');
});

const manifest = (name: string) => new File([(name === 'kafka.yaml' ? kafka : nodePool).trimEnd()], name);

it.each([
  ['kafka.yaml', 'node-pool.yaml'],
  ['node-pool.yaml', 'kafka.yaml'],
])('reads %s and %s as two files, together, one after another and after a reload', async (first, second) => {
  const together = openCluster();
  await together.paste([manifest(first), manifest(second)]);
  const before = openCluster();
  await before.paste([manifest(first)]);
  const inTurn = await before.reloaded();
  await inTurn.paste([manifest(second)]);
  await inTurn.view.press('Merge the two instead');
  for (const { model, view } of [together, inTurn, await together.reloaded()]) {
    expect(model.state.analysis?.answer.outcome).toBe('harmful');
    expect(view.text('.facts')).toMatch(/Storage ephemeral .*written in line 11 of node-pool\.yaml/);
  }
});

it('keeps a paste that was stopped, and can try it again', async () => {
  const { model } = openCluster();
  await model.importText(CLUSTER);
  model.stop();
  await new Promise((resolve) => setTimeout(resolve));
  expect(model.state).toMatchObject({ analysis: null, pendingInput: null, pasteFieldText: CLUSTER });
  model.state.resume?.();
  await vi.waitUntil(() => model.state.analysis, { timeout: 60_000, interval: 1 });
  expect(model.state.resume).toBeNull();
});

it('adds a second paste to the first', async () => {
  const { view, paste, headline } = openCluster();
  await paste(await form('02-4x-filter-rows-without-header.txt'));
  await paste('min.insync.replicas=3');
  await view.press('Merge the two instead');
  expect(headline()).toContain('No: 3 partitions are rejecting writes.');
});

describe('on the stage', () => {
  it('is a cluster that was built by clicking, also after a reload', async () => {
    const { view, reloaded } = openCluster();
    for (const name of ['Build one by hand', 'Add a broker', 'Add a topic', 'Remove orders']) await view.press(name);
    expect(view.all('.builder [value=orders]')).toEqual([]);
    const changes = { 'Id of Broker 4': '44256', 'Rack of Broker 44256': 'b', 'Replicas of topic2': '5' };
    for (const [label, value] of Object.entries(changes)) await view.fill(label, value);
    expect(view.text()).toContain('topic2 has 5 replicas, but the cluster has 4 running brokers');
    const page = await (await reloaded()).onStage();
    expect(partsOf(page.shapes(), 'row').map(({ key }) => key)).toContain(44_256);
    expect(page.storyText).toMatch(/ids=1,2,3,44256 racks=,,,b.*\ngiven topic topic2 min.insync.replicas=2/);
  });

  it('is a pasted quorum with its controllers', async () => {
    const { paste, headline, onStage } = openCluster();
    await paste('LeaderId: 102\nMaxFollowerLag: 0\nCurrentVoters: [101,102,103]\nCurrentObservers: [1,2,3]');
    expect(headline()).toContain('controllers can fail? 1 at a time');
    const voters = partsOf((await onStage()).shapes(), 'voter');
    expect(voters).toHaveLength(3);
    expect(voters.filter(({ attributes }) => attributes?.['data-active']).map(({ key }) => key)).toEqual(['c102']);
  });

  it('is the version of Kafka that was chosen, and the answer is for the chosen client', async () => {
    const { view, onStage } = openCluster();
    await view.press('Try an example');
    await view.press('Weak spots');
    await view.fill('Producer client', 'librdkafka');
    await view.fill('Kafka version', 'Kafka 3.9');
    expect(view.text()).toContain('The producer uses librdkafka, which is not idempotent by default');
    expect((await onStage()).text('.older-kafka')).toContain('This cluster runs Kafka 3.9.');
  });
});
