// Prepares the element for printing. The stage is laid out by script, which does not run when the browser lays out the
// pages, so the element takes the width of the paper beforehand. Each stage then lays itself out again (`StageView`).

import { sharedStyleSheet } from '../render/sheet';

/** 680 px fit between the usual margins of A4 and of US Letter. */
const PAPER_STYLE = ':host { max-width: 680px !important; height: auto !important; }';

/** Call it before a stage is created, so that these listeners run first. */
export function fitPaperWhenPrinting(root: ShadowRoot, signal: AbortSignal): void {
  const paper = sharedStyleSheet(PAPER_STYLE);
  const usePaper = (isPrinting: boolean) => {
    const others = root.adoptedStyleSheets.filter((sheet) => sheet !== paper);
    root.adoptedStyleSheets = isPrinting ? [...others, paper] : others;
  };
  addEventListener('beforeprint', () => usePaper(true), { signal });
  addEventListener('afterprint', () => usePaper(false), { signal });
}
