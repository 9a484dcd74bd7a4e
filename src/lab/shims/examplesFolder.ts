/** Browser shim: the page has no package, so it finds an example only in a dropped `examples` folder. */
export const examplesFolder = (): string => '/examples/';
