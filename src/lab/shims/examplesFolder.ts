/** Browser shim: the page has no package, so it finds an example only in a dropped `examples` folder. */
export const examplesFolder = (): string => '/examples/';

/** A dropped folder is the user's, whatever its name. */
export const isShippedFile = (): boolean => false;
