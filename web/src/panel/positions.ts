// The table of each replica's log end offset, the leader's view of it, and its high watermark.

import { html, type TemplateResult } from 'lit/html.js';
import { partitionInView } from '../model/question';
import type { State } from '../model/state';
import { boardText } from '../text/board';
import { define } from '../text/glossary';
import { pageWords, positionWords } from '../text/page';
import { term } from './terms';

export function positions({ shown, selected, openPartition }: State, hiddenClass: string): TemplateResult {
  if (shown === null) return html``;
  const partition = partitionInView(shown.board, selected, openPartition, shown.focus);
  if (partition === null) return html``;
  return html`<section class="positions ${hiddenClass}" part="positions">
    <table>
      <caption>${pageWords.positions} <code>${partition.name}</code></caption>
      <thead>
        <tr>
          <th scope="col">${positionWords.who}</th>
          <th scope="col">${term(positionWords.leo, define('LEO'))}</th>
          <th scope="col">${positionWords.leaderKnows}</th>
          <th scope="col">${term(positionWords.hw, define('HW'))}</th>
        </tr>
      </thead>
      <tbody>
        ${partition.replicas.map(({ broker, role, logEndOffset, leaderKnows, highWatermark }) => {
          const knows =
            leaderKnows === null ? positionWords.itself : leaderKnows < 0 ? positionWords.unknown : leaderKnows;
          return html`<tr class=${role}>
            <th scope="row">${boardText.broker(broker)} <span class="quiet">${positionWords.roles[role] ?? role}</span></th>
            <td>${logEndOffset}</td>
            <td class=${role === 'follower' && leaderKnows !== logEndOffset ? 'behind' : ''}>${knows}</td>
            <td>${highWatermark ?? positionWords.itself}</td>
          </tr>`;
        })}
      </tbody>
    </table>
  </section>`;
}
