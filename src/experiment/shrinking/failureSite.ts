/** Tells failures apart, so that shrinking keeps to the assertion that failed first. */

const FOREIGN_FRAME = /\bnode:|[\\/]node_modules[\\/]|<anonymous>\)?$|\(index \d+\)$/;
const FAST_CHECK_FRAME = /[\\/]node_modules[\\/]fast-check/;

/** Equal for errors of one class from one place in the test's own code, whatever values their messages have. */
export function failureSiteOf(error: unknown): string {
  if (typeof error !== 'object' || error === null) return typeof error;
  const { name, stack } = error as Partial<Error>;
  const frames = String(stack)
    .split('\n')
    .filter((line) => /^\s+at /.test(line));
  // The frames below fast-check's are those of the caller, which differ between the search and later attempts.
  const end = frames.findIndex((each) => FAST_CHECK_FRAME.test(each));
  const frame =
    frames.slice(0, end < 0 ? undefined : end).find((each) => !FOREIGN_FRAME.test(each)) ?? frames[0];
  return `${name} ${frame?.match(/[^ (]+(?=\)?$)/)?.[0]}`;
}
