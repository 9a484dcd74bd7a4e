/** How to test a cluster whose files cannot be simulated. A hint with further advice ends with this. */
export const COPY_HINT =
  "run sentinelsim snapshot redis://SENTINEL:26379 (any password in REDISCLI_AUTH), or copy each host's redis.conf and sentinel.conf to DIR/HOST and pass DIR";

export const hasWayOut = ({ hint }: { readonly hint: string }): boolean => hint.endsWith(COPY_HINT);

/** A limit on time says nothing about the input. */
export const BUSY_HINT = 'try again when the machine is less busy';
