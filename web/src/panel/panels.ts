// The panels that the page does not need at start-up. `on_demand.ts` loads them as one script.

export { branchControls } from './branches';
export { consolePanel } from './console';
export { helpDialog } from './help';
export { inspectorPanel } from './inspector';
export { languageChoice, offerLanguage } from './language_choice';
export { ledgerPanel } from './ledger';
export { menuDialog, selectionBar } from './menu';
export { default as style } from './panels.css?inline';
export { rulePopover } from './rule';
