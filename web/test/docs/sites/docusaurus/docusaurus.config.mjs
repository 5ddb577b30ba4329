const baseUrl = '/handbook/';

export default {
  title: 'Documentation',
  url: 'https://example.org',
  baseUrl,
  future: { v4: true, faster: true },
  scripts: [{ src: `${baseUrl}highwater/highwater-playground.js`, type: 'module' }],
  themes: ['@docusaurus/theme-classic'],
  plugins: [['@docusaurus/plugin-content-docs', { routeBasePath: '/' }]],
};
