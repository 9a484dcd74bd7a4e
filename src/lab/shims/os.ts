/** Browser shim for the part of node:os that the deployment loaders use. A browser has no home folder. */
export const homedir = () => '/';
