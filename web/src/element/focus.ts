// Keeps the focus inside the playground, where its keys are handled.

/**
 * Safari doesn't focus a button when it is clicked (WebKit bug 22261), so the next key would miss the panel that
 * the button is in, or go to the page around an embed.
 */
export function focusClickedControls(root: ShadowRoot, signal: AbortSignal): void {
  const focus = ({ target, isTrusted }: Event) => {
    const control = (target as Element).closest<HTMLElement>('button, input, summary');
    // Some buttons leave the focus in a text field on purpose.
    const isFocusAround = root.activeElement?.contains(control) ?? true;
    if (isTrusted && isFocusAround) control?.focus({ preventScroll: true });
  };
  root.addEventListener('click', focus, { capture: true, signal });
}

/** The caption's buttons come and go. If `draw` removes the one that has the focus, the headline gets it. */
export function keepingFocusInCaption(root: ShadowRoot, draw: () => void): void {
  const wasInCaption = root.activeElement?.closest('.caption');
  draw();
  if (wasInCaption && root.activeElement === null) root.getElementById('headline')?.focus({ preventScroll: true });
}
