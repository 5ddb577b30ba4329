// Runs in the site's index.html, before the first paint.
{
  const url = new URL(location);
  // The site's link to Your cluster. The playground keeps in the history entry that this panel is open.
  if (url.searchParams.has('cluster')) {
    url.searchParams.delete('cluster');
    history.replaceState({ ...history.state, clusterOpen: true }, '', url);
  }
  // The still is free play as it opens, in English. A history entry has a state if the user has changed its run.
  const hideStill = () => document.documentElement.classList.add('other-run');
  const namesOther = /[?&](story|check|at|controls|learn|theme|lang(?!=en\b))\b|#v\d/i.test(url.search + url.hash);
  if (namesOther || Object.values(history.state ?? {}).some(Boolean)) hideStill();
  addEventListener('popstate', hideStill);
  // At once, this would force a layout.
  addEventListener('highwater-ready', () => setTimeout(hideStill), true);
}
