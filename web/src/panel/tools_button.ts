/** The Tools button of the playground that contains `node`. Panels opened from it give the focus back to it. */
export function toolsButtonOf(node: EventTarget | null): HTMLElement | null {
  return ((node as Node).getRootNode() as ShadowRoot).querySelector('.tools-button');
}
