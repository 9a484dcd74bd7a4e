/** Browser shim of `node:url`, for the POSIX paths of the page's files. */
export const fileURLToPath = (url: URL | string): string => decodeURIComponent(new URL(url).pathname);
