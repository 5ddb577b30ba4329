// Keeps a story page's link *Change it in the playground* at the step that its player shows.

export function followReadersStep(): void {
  const link = document.querySelector<HTMLAnchorElement>('.player a.onward');
  const player = document.querySelector('.player highwater-playground');
  if (link === null) return;
  player?.addEventListener('highwater-position', (event) => {
    const { caption } = (event as CustomEvent<{ caption: string | null }>).detail;
    const address = new URL(link.href);
    if (caption === null) address.searchParams.delete('at');
    else address.searchParams.set('at', caption);
    link.href = address.href;
  });
}
