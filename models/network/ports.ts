/** The default ports. */
export const REDIS_PORT = 6379;
export const SENTINEL_PORT = 26_379;
