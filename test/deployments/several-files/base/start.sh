cd /tmp
{
  echo "sentinel resolve-hostnames yes"
  echo "sentinel monitor mymaster r1 6379 $QUORUM"
  echo "sentinel down-after-milliseconds mymaster ${DOWN_AFTER}"
} | tee sentinel.conf
redis-sentinel sentinel.conf
