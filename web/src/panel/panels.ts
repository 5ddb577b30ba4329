// The entry point of the script that `on_demand.ts` loads.

export { branchControls } from './branches';
export { consolePanel } from './console';
export { help } from './help';
export { inspector } from './inspector';
export { languageChoice, offerLanguage } from './language_choice';
export { ledgerPanel } from './ledger';
export { menu } from './menu';
export { default as style } from './panels.css?inline';
export { rulePopover } from './rule';
export { selection } from './selection';
