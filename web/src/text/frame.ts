// Words of the frame around the stage.

export const frameWords = {
  ways: 'Ways in',
  freePlay: 'Free play',
  stories: 'Stories',
  yourCluster: 'Your cluster',
  tools: 'Tools',
  settings: 'Settings',
} as const;
