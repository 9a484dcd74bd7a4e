/** The words that begin our clauses and advice. Any other first word may be the name of a node, or a setting. */
export const SENTENCE_STARTS: ReadonlySet<string> = new Set(
  `a about add addresses after all allow also although an and announce another any applications as at authentication back
  because before both but by call cannot change check choose clients connect container correct data delete
  deleting detection disable do downtime drain drop during each earlier either electing enable even every exactly
  failed failing failover faults fewer fix for free freeing from full give heal however if in instead invalid
  is it its keep kill later leave less let likely list loading lost lower make meanwhile memory more most mount
  move neither network never new newly no nobody nodes none not nothing of on once one only open or other
  otherwise over packets pass pause persist persistence place pod pods point port power promotion put quorum raise
  read reads reconnect recovery reduce remove repair replace replicas replication reset restart restarts
  restore retry revert run save send servers set several shorten shutting since so some split spread start
  still stop such take that the their then there these they this those three time to too try turn two
  under undo unknown unless until up upgrade use volume wait what when where whether which while with
  without write writes you your`.split(/\s+/),
);
