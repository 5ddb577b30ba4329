// The switch between the clusters that free play starts from. Its parts are buttons and not radio buttons, because an
// arrow key must not start another run.

import { guard } from 'lit/directives/guard.js';
import { html } from 'lit/html.js';
import type { Send } from '../model/store/intent';
import { pageLabels } from '../text/labels/page';
import type { Words } from '../text/words';

/** In the order of `FREE_PLAY_CLUSTERS`. */
export const CLUSTERS = ['single', 'partitions', 'racks'] as const;

/** `current` is the index of the cluster on screen, or -1 if that is none of the three. */
export function clusterSwitch(words: Words, current: number, send: Send): unknown {
  const labels = pageLabels(words);
  const choice = (name: (typeof CLUSTERS)[number], cluster: number) =>
    html`<button type="button" aria-pressed=${cluster === current}
      title=${cluster === current ? labels.clusters[name] : `${labels.clusters[name]} · ${labels.startFromCluster}`}
      @click=${() => cluster !== current && send({ kind: 'free-play', cluster })}
      >${labels.shortClusters[name]}</button>`;
  return guard(
    [words, current],
    () =>
      html`<div class="cluster-switch" role="group" aria-label=${labels.clusterSwitch}>${CLUSTERS.map(choice)}</div>`,
  );
}
