// @ts-check
// The pages of Learn and of Check, for the tabs, the footer and the search. All texts are ids of messages.

export const LEARN_PAGES = [
  { path: '/learn/', name: 'site-essay' },
  { path: '/?learn', name: 'site-course' },
  { path: '/stories/', name: 'stories' },
];

/** The first is where Check begins, so away from the tabs it goes by the section's name. */
export const CHECK_PAGES = [
  { path: '/?check', name: 'yourSettings', alias: 'check', title: 'findLoss', summary: 'site-check-description' },
  { path: '/?cluster', name: 'yourCluster', title: 'site-paste-title', summary: 'site-cluster-description' },
  { path: '/runbooks/', name: 'runbooks', title: 'runbooks', summary: 'site-runbooks-description' },
  { path: '/errors/', name: 'site-errors', title: 'site-errors-title', summary: 'site-errors-description' },
  { path: '/settings/', name: 'settings', title: 'site-settings-title', summary: 'site-settings-description' },
];
