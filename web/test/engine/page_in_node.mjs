// @ts-check
// The page's store on the shipped engine, without a browser, for the tests and the recorders of what users stored.

import assert from 'node:assert/strict';
import { hostWithoutRestart, loadShare } from './share.mjs';
import { startEngine } from './shipped.mjs';

const shipped = startEngine();
const commands = shipped.commands();
/** Each store asks for the list of commands, which takes longer to write than a short story takes to run. */
export const engine = { ...shipped, commands: () => commands };
/** The page's modules. Call `share.close()` at the end. */
export const share = await loadShare();
Object.assign(globalThis, { requestAnimationFrame: () => 0, cancelAnimationFrame() {} });

export class Page {
  host = hostWithoutRestart(engine);
  store = new share.Store(share.words, this.host, () => {});

  get shownRun() {
    return this.store.state.shownRun ?? assert.fail(`nothing is shown: ${JSON.stringify(this.store.state.problem)}`);
  }

  /** A long run is computed in slices. */
  async untilComputed() {
    while (this.store.state.progressPercent !== null) await new Promise(setImmediate);
  }

  /** @param {Parameters<Page['store']['send']>[0]} intent */
  async send(intent) {
    this.store.send(intent);
    await this.untilComputed();
  }

  /** @param {string} link */
  async openLink(link) {
    const opened = await share.openLink(share.words, link, engine);
    assert.ok(!('trouble' in opened), `${link} cannot be read`);
    this.store.openLink(this.host, opened);
    await this.untilComputed();
    return opened;
  }

  /** @param {Parameters<Page['store']['restore']>[1]} work */
  async restore(work) {
    this.store.restore(this.host, work, () => assert.fail('the saved work was discarded'));
    await this.untilComputed();
  }

  /** Lets model time pass. @param {number} micros */
  wait(micros) {
    return this.send({ kind: 'go-past-end', time: this.shownRun.time + micros });
  }

  async makeLink() {
    return (await share.makeLink(this.store)) ?? assert.fail('the run has no link');
  }

  /** The outcome digest of the moment shown. */
  get outcome() {
    return this.store.read((run) => run.outcomeAt(this.shownRun).outcome);
  }

  /**
   * What a link has to bring back besides its moment and outcome: the time of each of the user's acts, the state of a
   * challenge, and the outcomes of both runs of a comparison. None of it is wording or layout.
   */
  get results() {
    const { timeline, position } = this.shownRun;
    const verdict = this.store.read((run) => run.session.judge(position));
    return {
      actTimes: timeline.acts.filter(({ isUserAction }) => isUserAction).map(({ time }) => time),
      ...(verdict && { goals: verdict.parts, moves: verdict.moves, isSolved: verdict.solvedAt !== null }),
      ...(this.store.state.whatIf && { compared: this.#comparedOutcomes() }),
    };
  }

  #comparedOutcomes() {
    const { change, time, until } = this.store.state.whatIf ?? {};
    const { report } = engine.whatIf(this.store.storyText ?? '', change ?? '', until);
    return report?.sides.map(({ story }) => {
      const session = engine.open(story);
      const outcome = session.outcomeDigestAt(session.positionAt(Number(time)).position);
      session.free();
      return outcome;
    });
  }
}
