// Renders the heading of a rack or a network split with its buttons, for the stage and the overview.

import { html, nothing, type TemplateResult } from 'lit/html.js';
import type { Control } from '../../engine/view';
import type { Divider } from '../../scene/stage/resources';
import { labelFor } from '../../text/label_file';
import { resourceWords as text } from '../../text/labels/resource';
import { styled } from '../styled';
import type { RenderContext } from './parts';

/**
 * `scene.rack` is the rack's name; a split has none. Each of `scene.controls` is a button that runs a line of a story.
 */
export function divider(scene: Divider, positionStyle: string, { frame, send }: RenderContext): TemplateResult {
  const { rack, title, state, controls, description } = scene;
  const button = ({ command, line }: Control) => {
    const label = labelFor(text.controls, command) ?? command;
    return html`<button type="button" data-verb=${command} aria-label="${label}: ${title}"
      @click=${() => send({ kind: 'act', line })}>${label}</button>`;
  };
  const openMenu = ({ target }: Event) =>
    rack &&
    send({ kind: 'menu', target: { kind: 'rack', name: rack }, at: (target as Element).getBoundingClientRect() });
  const menuButton = html`<button type="button" aria-haspopup="dialog" aria-label="${text.moreActions}: ${title}"
    @click=${openMenu}>…</button>`;
  return html`<div class="st-divider" role="group" aria-label=${description} title=${description}
    data-rack=${rack ?? nothing} ${styled(positionStyle)}>
    <span><b>${title}</b>
      ${state}</span>${frame.canAct ? html`${controls.map(button)}${rack ? menuButton : nothing}` : nothing}
  </div>`;
}
