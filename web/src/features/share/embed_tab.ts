// Share → Embed: its form, its code and its preview. The browser remembers the choices, because a writer embeds into
// the same site again and again.

import { html, nothing } from 'lit/html.js';
import { isLocalAddress, isServedFromPackage, packageUrl } from '../../engine/package_url';
import { tryStorage } from '../../model/saved/tab_storage';
import { inputValue } from '../../panel/controls';
import { shareLabels } from '../../text/labels/share';
import type { Words } from '../../text/words';
import { type EmbedFormat, embedCode, embedFormats } from './embed';
import type { SharedRun } from './shared_run';
import { normaliseFolder, siteFolder } from './site_folder';
import { checkbox, installHint, radio, type TabContent } from './tab_parts';

const STORAGE_KEY = 'highwater-embed';

const readStored = (): Record<string, unknown> =>
  tryStorage(() => JSON.parse(localStorage.getItem(STORAGE_KEY) ?? '{}')) ?? {};

/**
 * The choices, under the names that they are stored with. `folder` is as typed, and `bare` asks for minimal controls.
 */
export function rememberedChoices() {
  const { format, folder, withScript, bare } = readStored();
  return {
    format: embedFormats.find((known) => known === format) ?? 'html',
    folder: typeof folder === 'string' ? folder : siteFolder(isServedFromPackage ? packageUrl('./') : null),
    withScript: withScript !== false,
    bare: bare !== false,
  };
}

type Choices = ReturnType<typeof rememberedChoices>;

export function embedTab(shared: SharedRun, choices: Choices, onChange: (choices: Choices) => void): TabContent {
  const { words } = shared.store;
  const labels = shareLabels(words);
  const { format, withScript, bare } = choices;
  const { link, store } = shared;
  const folder = normaliseFolder(choices.folder);
  const choose = (change: Partial<Choices>) => {
    onChange({ ...choices, ...change });
    if (store.isFullPage)
      tryStorage(() => localStorage.setItem(STORAGE_KEY, JSON.stringify({ ...readStored(), ...change })));
  };
  const form = html`<div class="share-choices" role="radiogroup" aria-label=${labels.format}>
      ${embedFormats.map((name) =>
        radio('format', labels.formats[name], name === format, () => choose({ format: name })),
      )}
    </div>
    <label class="share-folder">${labels.folder}
      <input type="text" spellcheck="false" autocapitalize="off" aria-describedby="folder-hint" .value=${choices.folder}
        @input=${(event: Event) => choose({ folder: inputValue(event) })} /></label>
    <p class="share-about" id="folder-hint">${folderHint(words, folder, format)}</p>
    <div class="share-choices">
      ${checkbox(labels.minimalControls, bare, () => choose({ bare: !bare }))}
      ${
        format === 'iframe'
          ? nothing
          : checkbox(labels.withScript, withScript, () => choose({ withScript: !withScript }))
      }
    </div>`;
  const preview = html`<div class="share-preview embed" role="group" aria-label=${shareLabels(words).preview}>
    <highwater-playground link=${link} controls=${bare ? 'minimal' : nothing}></highwater-playground>
  </div>`;
  const embed = { ...shared.embedContent(), folder, withScript, hasMinimalControls: bare, link: link ?? '' };
  return {
    // `link` is empty while it is being made, and null if it would be too long.
    text: link === '' ? '' : embedCode(words, format, embed),
    // Markdown contains the story's text, so it needs no link.
    error: link === null && format !== 'markdown' && shareLabels(words).tooLong,
    above: form,
    below: link ? preview : nothing,
  };
}

function folderHint(words: Words, folder: string, format: EmbedFormat) {
  const labels = shareLabels(words);
  if (isLocalAddress(folder)) return labels.onlyLocal;
  const hasHost = folder.includes('//');
  if (hasHost && format !== 'iframe') return labels.otherOrigin;
  return installHint(words);
}
