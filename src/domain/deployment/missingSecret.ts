/** The value that is assumed for a secret which the platform supplies, and the files do not define. */
export const MISSING_SECRET_VALUE = 'value-of-a-missing-secret';
