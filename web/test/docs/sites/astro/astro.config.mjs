export default { base: '/handbook/' };
