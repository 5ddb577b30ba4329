import { siteFolder } from '../../../web/features/share/site_folder';

/** Makes a story's embed code load the script from this site, as *Share* does. */
export function pointEmbedCodeHere(): void {
  const address = [...document.querySelectorAll('.embed .hljs-string')].find(({ textContent }) =>
    textContent.endsWith('.js"'),
  );
  const script = document.querySelector<HTMLScriptElement>('script[src$="highwater-playground.js"]');
  if (address === undefined || script === null) return;
  address.textContent = `"${siteFolder(new URL('./', script.src).href)}highwater-playground.js"`;
}
