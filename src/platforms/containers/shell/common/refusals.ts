/** How a refusal of the shell appears in images, diagnostics and run results, which keep only its text. */

export const refusalOf = (what: string): string => `it uses ${what}, which is not simulated`;

/** An image whose build could not be simulated exactly has the reason in this file. */
export const BUILD_LIMIT_PATH = '/.not-simulated';
