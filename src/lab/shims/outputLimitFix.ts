/** The search for a size needs the file readers, so the page gives the general advice. */
export const outputLimitFix = (): undefined => undefined;
