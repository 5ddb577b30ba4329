// The outputs that readers can play: a link, and the code to embed.

import { html, nothing } from 'lit/html.js';
import { name as packageName, repository, version } from '../../../package.json';
import { isLocalAddress } from '../../src/engine/package_url';
import { addressWithLink, pageAddress } from '../../src/link/address';
import { addressesOf, installCommand } from '../../src/link/project_addresses.mjs';
import { inputValue } from '../../src/panel/controls';
import { collapsible, optionsFromLabels } from '../../src/panel/widgets';
import { shareLabels } from '../../src/text/labels/share';
import { type EmbedFormat, embedCode } from './embed';
import type { PlaygroundControls } from './embed_heights';
import { checkbox, type Form, note, type Output, type Subject } from './output';
import { normaliseFolder } from './site_folder';

export function linkOutput({ words }: Form, subject: Subject, host: HTMLElement): Output {
  const labels = shareLabels(words);
  const { link, isFigure, level } = subject;
  const page = pageAddress(words, host);
  const option = isFigure ? 'figure' : level && `learn=${level}`;
  const address = option ? `${page}${page.includes('?') ? '&' : '?'}${option}` : page;
  const text = link ? addressWithLink(address, link) : '';
  return {
    text,
    error: link === null && labels.tooLong,
    notes: [isLocalAddress(page) ? labels.localLink : labels.aboutLink({ letters: text.length }), subject.remark],
    // The moment is on screen already.
    preview: isFigure && subject.preview('all'),
  };
}

export function embedOutput(form: Form, subject: Subject, format: EmbedFormat): Output {
  const { words, choices, choose } = form;
  const labels = shareLabels(words);
  const { link, isFigure } = subject;
  const isFrame = format === 'iframe';
  // A site generator loads the script for all its Markdown pages.
  const withScript = choices.withScript ?? format === 'html';
  const folder = normaliseFolder(choices.folder);
  const chosen = choices.controls ?? (subject.isFreePlay ? 'play' : 'minimal');
  const ofPlayground = chosen === 'all' ? null : chosen;
  const controls = isFigure ? 'figure' : ofPlayground;
  const canBeQuiet = controls === 'play' && subject.isFreePlay === true;
  const isQuiet = canBeQuiet && choices.isQuiet;
  const hasHost = folder.includes('//');
  const hostWarning = isFrame ? !hasHost && labels.noHost : hasHost && labels.otherOrigin;
  const warning = isLocalAddress(folder) ? labels.onlyLocal : hostWarning;
  const folderField = html`<label class="share-field">${labels.folder}
    <input class="input" spellcheck="false" autocapitalize="off" .value=${choices.folder}
      @input=${(event: Event) => choose({ folder: inputValue(event) })} /></label>`;
  const manifest = { name: packageName, version, repository };
  const install = html`${addressesOf(manifest)?.packedFile ? nothing : labels.buildPackage} ${labels.install}
    <code>${`${installCommand(manifest)} && npx ${packageName} copy`}</code>`;
  const script = isFrame ? nothing : checkbox(form, 'withScript', labels.withScript, withScript);
  const setUp = collapsible(labels.setUp, [note(install), script, isFrame || withScript ? folderField : nothing]);
  const hasOwnStory = format === 'markdown' || (isFigure && !isFrame);
  return {
    text:
      link === ''
        ? ''
        : embedCode(words, format, {
            ...subject.embed(chosen),
            folder,
            withScript,
            controls,
            isQuiet,
            link: link ?? '',
          }),
    error: link === null && !hasOwnStory && labels.tooLong,
    notes: [labels.aboutEmbed[format], isFigure && subject.remark, (isFrame || withScript) && warning],
    form: [
      isFigure ? nothing : controlsChoice(form, chosen),
      canBeQuiet ? checkbox(form, 'isQuiet', labels.quiet) : nothing,
      setUp,
    ],
    preview: subject.preview(chosen, isQuiet),
  };
}

function controlsChoice({ words, choose }: Form, chosen: PlaygroundControls) {
  const labels = shareLabels(words);
  const options = optionsFromLabels(labels.controlChoices).map(
    ([controls, label]) => html`<label class="share-check"><input type="radio" name="controls"
      .checked=${controls === chosen} @change=${() => choose({ controls })} />${label}</label>`,
  );
  return html`<div class="share-choices" role="radiogroup" aria-label=${labels.controls}>${options}</div>`;
}
