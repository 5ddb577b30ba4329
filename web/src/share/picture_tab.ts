// Share → Picture: the choice of a moment or an interval, its preview, and the buttons that save it.

import { html, nothing } from 'lit/html.js';
import { pictureTabWords as words } from '../text/picture';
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
  const { isInterval, theme, speed, from, to } = choices;
  // A camera captures shots, which are the moments to draw. Each capture gives a result, or else an error for the user.
  const capture: SharedRun['withCamera'] = (work) =>
    isInterval && from > to ? { error: words.intervalReversed } : shared.withCamera(work);
  const interval = (camera: Camera) => {
    const marks = camera.interval(from, to);
    // Other steps may follow the one on screen at the same time.
    return to === shared.pictureTimes.now ? { ...marks, to: shared.place } : marks;
  };
  const shots = (camera: Camera) =>
    isInterval ? captureStoryboard(camera, interval(camera)) : [camera.shot(shared.place)];
  const { result: still, error } = capture((camera) => renderPicture(shots(camera), theme));
  const animate = (camera: Camera) => captureAnimation(camera, interval(camera), speed);
  const { result: frames, error: gifError } = isInterval ? capture(animate) : {};
  const gifNote = frames ? words.gifDuration(frames.seconds, MAX_SECONDS) : gifError;
  const name = (shared.title.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? ['highwater']).join('-');
  const saveSvg = still && (() => files.download(`${name}.svg`, new Blob([still.svg], { type: 'image/svg+xml' })));
  const savePng = still && (() => files.save(`${name}.png`, ({ pngFile }) => pngFile(still)));
  const saveGif =
    frames && (() => files.save(`${name}.gif`, ({ gifFile }, onProgress) => gifFile(frames, { theme, onProgress })));
  // A button without `onClick` is disabled. An animation needs an interval, so its button first asks for one.
  const button = (label: string, onClick?: () => unknown) =>
    html`<button type="button" class="quiet-button" ?disabled=${!onClick} aria-disabled=${files.isBusy} @click=${() => !files.isBusy && onClick?.()}>${label}</button>`;
  const buttons = () => html`${button(words.download('SVG'), saveSvg)} ${button(words.download('PNG'), savePng)}
    ${button(isInterval ? words.download('GIF') : words.downloadGif, isInterval ? saveGif : () => choose({ isInterval: true }))}
    ${files.progressBar()}`;
  // It is parsed as XML, like the saved file, so that the preview shows malformed markup.
  const svg = still && new DOMParser().parseFromString(still.svg, 'image/svg+xml').documentElement;
  const preview = svg && html`<div class="share-preview">${svg}</div>`;
  return { text: still?.svg ?? '', error, above: [form(shared, choices, choose, gifNote), preview], buttons };
}

function form({ pictureTimes }: SharedRun, choices: PictureChoices, choose: Choose, gifNote?: string) {
  const { isInterval, theme, speed, from, to } = choices;
  const intervalChoices = html`<div class="share-choices">${rangeFields({ from, to }, pictureTimes, choose)}</div>
    <div class="share-choices" role="radiogroup" aria-label=${words.speed}><span class="quiet">${words.speed}</span>
      ${GIF_SPEEDS.map((one) => radio('speed', `${one}×`, one === speed, () => choose({ speed: one })))}
    </div>
    <p class="share-about" aria-live="polite">${gifNote}</p>`;
  return html`<div class="share-choices">
      <div class="share-choices" role="radiogroup" aria-label=${words.extent}>
        ${radio('extent', words.moment, !isInterval, () => choose({ isInterval: false }))}
        ${radio('extent', words.interval, isInterval, () => choose({ isInterval: true }))}
      </div>
      ${checkbox(words.dark, theme === 'dark', () => choose({ theme: theme === 'dark' ? 'light' : 'dark' }))}
    </div>
    ${isInterval ? intervalChoices : nothing}`;
}
