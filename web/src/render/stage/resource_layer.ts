// Renders racks, network splits and gauges. This is the entry point of a script that loads when a board first has one
// of them. A gauge is a labelled bar in a broker's row, such as its disk space or bandwidth in use. A divider is the
// heading of a rack or of a split: `rect` is the heading's own box, and `area` (racks only) spans the heading and the
// rack's rows.

import { html, nothing, type TemplateResult } from 'lit/html.js';
import type { Frame } from '../../scene/frame';
import { sum } from '../../scene/geometry';
import { type ResourceScene, resourcesOf, withResourceSpace, withResources } from '../../scene/stage/resources';
import { styled } from '../styled';
import { divider } from './divider';
import dividerStyle from './divider.css?inline';
import { type RenderContext, rectStyle, type StageBuilder } from './parts';
import gaugeStyle from './resources.css?inline';

export const style = dividerStyle + gaugeStyle;

/** Wraps the stage's builder so that it also reserves space for, lays out and draws dividers and gauges. */
export function extend({ contents, scene, drawLayers }: StageBuilder, frame: Frame): StageBuilder {
  const resources = resourcesOf(frame);
  return {
    contents: withResourceSpace(contents, resources),
    scene: (layout) => withResources(scene(layout), resources),
    drawLayers: (builtScene: ResourceScene, context) => {
      const dividers = builtScene.dividers.map(({ area }) =>
        area ? html`<div class="st-rack" ${styled(rectStyle(area))}></div>` : nothing,
      );
      const gauges = builtScene.gauges.map((gaugeScene) => gauge(gaugeScene, context));
      return html`${drawLayers?.(builtScene, context)}
      ${dividers}
      ${builtScene.dividers.map((heading) => divider(heading, rectStyle(heading.rect), context))}${gauges}`;
    },
  };
}

function gauge(scene: ResourceScene['gauges'][number], { frame, send }: RenderContext): TemplateResult {
  const { broker, rect, label, indent, description, shares, color, question } = scene;
  const onActivate = question && frame.canAct ? () => send({ kind: 'ask', question }) : undefined;
  // `shares` are the filled fractions of the bar. Only a bandwidth gauge has two: clients' traffic, then replication.
  const replicationShare = shares[1] ?? 0;
  const barStyle = `background-size:${100 * replicationShare}% 100%,${100 * sum(shares)}% 100%`;
  return html`<div class="st-gauge" role="button" tabindex="-1" aria-description=${description} data-tone=${color}
    data-of-broker=${broker}
    ${styled(rectStyle(rect))}
    .interaction=${{ entity: { kind: 'broker', id: broker }, onActivate, tooltip: description }}>
    <span ${styled(`left:${indent}px`)}>${label}</span><i ?hidden=${shares.length === 0} ${styled(barStyle)}></i>
  </div>`;
}
