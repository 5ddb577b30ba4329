// The choices of Share → Embed. The browser remembers them, because a writer embeds into the same site again and again.

import { html, nothing, type TemplateResult } from 'lit/html.js';
import { isLocal, isServedFromPackage, packageUrl } from '../engine/package_url';
import { tryStorage } from '../model/tab_storage';
import { embedFormWords as words } from '../text/share';
import { checkbox } from './checkbox';
import { type EmbedFormat, embedFormats, folderOf } from './embed';
import { siteFolder } from './site_folder';

export interface EmbedChoices {
  format: EmbedFormat;
  /** As typed. */
  folder: string;
  withScript: boolean;
  bare: boolean;
}

const KEY = 'highwater-embed';

export function rememberedChoices(): EmbedChoices {
  const { format, folder, withScript, bare } = readStored();
  return {
    format: embedFormats.find((known) => known === format) ?? 'html',
    folder: typeof folder === 'string' ? folder : siteFolder(isServedFromPackage ? packageUrl('./') : null),
    withScript: withScript !== false,
    bare: bare !== false,
  };
}

const readStored = (): Record<string, unknown> => tryStorage(() => JSON.parse(localStorage.getItem(KEY) ?? '{}')) ?? {};

export function embedForm(
  choices: EmbedChoices,
  remembers: boolean,
  changed: (choices: EmbedChoices) => void,
): TemplateResult {
  const { format, folder, withScript, bare } = choices;
  const choose = (change: Partial<EmbedChoices>) => {
    changed({ ...choices, ...change });
    if (remembers) tryStorage(() => localStorage.setItem(KEY, JSON.stringify({ ...readStored(), ...change })));
  };
  return html`<div class="share-choices" role="radiogroup" aria-label=${words.format}>
      ${embedFormats.map(
        (one) => html`<label class="share-check">
          <input type="radio" name="format" .checked=${one === format} @change=${() => choose({ format: one })} /> ${words.formats[one]}</label>`,
      )}
    </div>
    <label class="share-folder">${words.folder}
      <input type="text" spellcheck="false" autocapitalize="off" aria-describedby="folder-hint" .value=${folder}
        @input=${(event: Event) => choose({ folder: (event.target as HTMLInputElement).value })} /></label>
    <p class="share-about" id="folder-hint">${hint(folderOf(folder), format)}</p>
    <div class="share-choices">
      ${checkbox(words.bare, bare, () => choose({ bare: !bare }))}
      ${format === 'iframe' ? nothing : checkbox(words.withScript, withScript, () => choose({ withScript: !withScript }))}
    </div>`;
}

function hint(folder: string, format: EmbedFormat): string {
  if (isLocal(folder)) return words.onlyLocal;
  return folder.includes('//') && format !== 'iframe' ? words.otherOrigin : words.copyFiles;
}
