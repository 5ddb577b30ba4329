import starlight from '@astrojs/starlight';

const base = '/handbook/';

export default {
  base,
  integrations: [
    starlight({
      title: 'Documentation',
      pagefind: false,
      head: [{ tag: 'script', attrs: { type: 'module', src: `${base}highwater/highwater-playground.js` } }],
    }),
  ],
};
