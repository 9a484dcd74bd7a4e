declare module 'promise-polyfill' {
  const polyfill: PromiseConstructor;
  export default polyfill;
}
