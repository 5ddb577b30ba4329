const base = '/handbook/';

export default {
  base,
  title: 'Documentation',
  head: [['script', { type: 'module', src: `${base}highwater/highwater-playground.js` }]],
  vue: { template: { compilerOptions: { isCustomElement: (tag) => tag === 'highwater-playground' } } },
};
