/** Hints on how to test a cluster whose files cannot be simulated. */

export const SNAPSHOT_HINT = 'read the running servers with sentinelsim snapshot redis://SENTINEL:26379';
export const COPY_HINT =
  "run sentinelsim snapshot redis://SENTINEL:26379, or copy each host's redis.conf and sentinel.conf into a subfolder of its own";
