// The full page remembers whether its visitor has opened the details. An embed stores nothing.

const KEY = 'highwater-details';

export function wereDetailsOpen(): boolean {
  try {
    return localStorage.getItem(KEY) !== null;
  } catch {
    return false;
  }
}

export function rememberDetails(areOpen: boolean): void {
  try {
    if (areOpen) localStorage.setItem(KEY, 'open');
    else localStorage.removeItem(KEY);
  } catch {
    // Storage is refused in sandboxed frames and by some settings; the page works without it.
  }
}
