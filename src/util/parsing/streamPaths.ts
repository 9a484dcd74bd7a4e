/** Paths that stand for a stream, which can be read only once. */

/** The file descriptor behind `-`, or behind the path that a shell passes for `<(command)`. Otherwise null. */
export function descriptorOf(path: string): number | null {
  if (path === '-' || path === '/dev/stdin') return 0;
  const number = /^\/(?:dev|proc\/self)\/fd\/(\d+)$/.exec(path)?.[1];
  return number === undefined ? null : Number(number);
}

export const isStream = (path: string) => descriptorOf(path) !== null;
