import starlight from '@astrojs/starlight';

export default {
  integrations: [
    starlight({
      title: 'Documentation',
      pagefind: false,
      head: [{ tag: 'script', attrs: { type: 'module', src: '/highwater/highwater-playground.js' } }],
    }),
  ],
};
