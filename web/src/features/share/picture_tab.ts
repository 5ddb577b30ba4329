// Share → Picture: the choice of a moment or an interval, its preview, and the buttons that save it.

import { html, nothing } from 'lit/html.js';
import { shareLabels } from '../../text/labels/share';
import type { Camera } from './picture/camera';
import { captureAnimation, captureStoryboard, MAX_SECONDS } from './picture/interval';
import type { Theme } from './picture/palette';
import { renderPicture } from './picture/picture';
import type { PictureFiles } from './picture_files';
import type { SharedRun } from './shared_run';
import { checkbox, radio, rangeFields, type TimeRange } from './tab_parts';

const GIF_SPEEDS = [1, 2, 4];

export type PictureChoices = TimeRange & { isInterval: boolean; theme: Theme; speed: number };
type Choose = (change: Partial<PictureChoices>) => void;

export function pictureTab(shared: SharedRun, choices: PictureChoices, choose: Choose, files: PictureFiles) {
  const { words } = shared.store;
  const labels = shareLabels(words);
  const { isInterval, theme, speed, from, to } = choices;
  // A camera captures shots, which are the moments to draw. Each capture gives a result, or else an error for the user.
  const capture: SharedRun['withCamera'] = (work) =>
    isInterval && from > to ? { error: labels.intervalReversed } : shared.withCamera(work);
  const interval = (camera: Camera) => {
    const bounds = camera.interval(from, to);
    // Several steps can have the same time. An interval that ends now must end exactly at the step on screen.
    return to === shared.pictureTimes.now ? { ...bounds, to: shared.place } : bounds;
  };
  const shots = (camera: Camera) =>
    isInterval ? captureStoryboard(words, camera, interval(camera)) : [camera.shot(shared.place)];
  const { result: picture, error } = capture((camera) => renderPicture(words, shots(camera), theme));
  const animate = (camera: Camera) => captureAnimation(words, camera, interval(camera), speed);
  const { result: frames, error: gifError } = isInterval ? capture(animate) : {};
  const gifNote = frames ? labels.gifDuration({ seconds: frames.seconds, most: MAX_SECONDS }) : gifError;
  const name = (shared.title.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? ['highwater']).join('-');
  const saveSvg = picture && (() => files.download(`${name}.svg`, new Blob([picture.svg], { type: 'image/svg+xml' })));
  const savePng = picture && (() => files.save(`${name}.png`, ({ pngFile }) => pngFile(words, picture)));
  const saveGif =
    frames &&
    (() => files.save(`${name}.gif`, ({ gifFile }, onProgress) => gifFile(words, frames, { theme, onProgress })));
  // A button without `onClick` is disabled. An animation needs an interval, so its button first asks for one.
  const button = (label: string, onClick?: () => unknown) =>
    html`<button type="button" class="quiet-button" ?disabled=${!onClick} aria-disabled=${files.isBusy}
      @click=${() => !files.isBusy && onClick?.()}>${label}</button>`;
  const buttons = () => html`${button(labels.download({ format: 'SVG' }), saveSvg)}
      ${button(labels.download({ format: 'PNG' }), savePng)}
    ${button(
      isInterval ? labels.download({ format: 'GIF' }) : labels.downloadGif,
      isInterval ? saveGif : () => choose({ isInterval: true }),
    )}
    ${files.progressBar()}`;
  // It is parsed as XML, like the saved file, so that the preview shows malformed markup.
  const svg = picture && new DOMParser().parseFromString(picture.svg, 'image/svg+xml').documentElement;
  const preview = svg && html`<div class="share-preview">${svg}</div>`;
  return { text: picture?.svg ?? '', error, above: [form(shared, choices, choose, gifNote), preview], buttons };
}

function form({ store, pictureTimes }: SharedRun, choices: PictureChoices, choose: Choose, gifNote?: string) {
  const { words } = store;
  const labels = shareLabels(words);
  const { isInterval, theme, speed, from, to } = choices;
  const range = rangeFields(words, { from, to }, pictureTimes, choose);
  const intervalChoices = html`<div class="share-choices">${range}</div>
    <div class="share-choices" role="radiogroup" aria-label=${labels.speed}><span class="quiet">${labels.speed}</span>
      ${GIF_SPEEDS.map((factor) => radio('speed', `${factor}×`, factor === speed, () => choose({ speed: factor })))}
    </div>
    <p class="share-about" aria-live="polite">${gifNote}</p>`;
  return html`<div class="share-choices">
      <div class="share-choices" role="radiogroup" aria-label=${labels.extent}>
        ${radio('extent', labels.moment, !isInterval, () => choose({ isInterval: false }))}
        ${radio('extent', labels.interval, isInterval, () => choose({ isInterval: true }))}
      </div>
      ${checkbox(labels.dark, theme === 'dark', () => choose({ theme: theme === 'dark' ? 'light' : 'dark' }))}
    </div>
    ${isInterval ? intervalChoices : nothing}`;
}
