// The icons of the controls, as inline SVG in the text's colour.

import { html, svg, type TemplateResult } from 'lit/html.js';

const shapes = {
  start: svg`<path d="M5 5h2.4v14H5zM19 5v14L8.6 12z" />`,
  stepBack: svg`<path d="M7 5h2.4v14H7zM18 6.5v11L10.4 12z" />`,
  step: svg`<path d="M14.6 5H17v14h-2.4zM6 6.5v11l7.6-5.5z" />`,
  play: svg`<path d="M8 5v14l11-7z" />`,
  backwards: svg`<path d="M16 5v14L5 12z" />`,
  pause: svg`<path d="M7 5h3.6v14H7zM13.4 5H17v14h-3.6z" />`,
  undo: svg`<path d="M9 5v4h5.5a5 5 0 0 1 0 10H8v-2.4h6.5a2.6 2.6 0 0 0 0-5.2H9v4L3 10.2z" />`,
  redo: svg`<path d="M15 5v4H9.5a5 5 0 0 0 0 10H16v-2.4H9.5a2.6 2.6 0 0 1 0-5.2H15v4l6-5.2z" />`,
  lanes: svg`<path d="M4 5h11v3H4zM9 10.5h11v3H9zM4 16h8v3H4z" />`,
  inspect: svg`<path fill-rule="evenodd" d="M3 4h18v16H3zM5 6v12h9V6z" />`,
  share: svg`<path d="m12 3 5 5.5h-3.8V15h-2.4V8.5H7zM4 13h2.4v5.6h11.2V13H20v8H4z" />`,
  compare: svg`<path d="M8 4v3.2h10v2.4H8v3.2L3 8.4zM16 11.2v3.2H6v2.4h10V20l5-4.4z" />`,
  full: svg`<path d="M13 4h7v7h-2.4V6.4H13zM4 13h2.4v4.6H11V20H4z" />`,
  restart: svg`<path d="M12 2 6.5 6.2l5.5 4.2v-3a5.6 5.6 0 1 1-5.6 5.6H4a8 8 0 1 0 8-8z" />`,
  question: svg`<path d="M10.8 17h2.4v2.4h-2.4zM12 4.5a4.4 4.4 0 0 1 2.6 8c-1 .7-1.4 1.1-1.4 2.7h-2.4
    c0-2.6 1-3.7 2.4-4.7A2 2 0 1 0 10 8.9H7.6A4.4 4.4 0 0 1 12 4.5z" />`,
  options: svg`<circle cx="5" cy="12" r="1.8" /><circle cx="12" cy="12" r="1.8" /><circle cx="19" cy="12" r="1.8" />`,
  close: svg`<path d="M6.4 5 12 10.6 17.6 5 19 6.4 13.4 12l5.6 5.6-1.4 1.4-5.6-5.6L6.4 19 5 17.6l5.6-5.6L5 6.4z" />`,
};

export type Icon = keyof typeof shapes;

export function icon(name: Icon): TemplateResult {
  return html`<svg class="icon" viewBox="0 0 24 24" width="24" height="24" aria-hidden="true">${shapes[name]}</svg>`;
}
