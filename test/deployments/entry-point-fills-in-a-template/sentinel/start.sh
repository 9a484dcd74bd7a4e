#!/bin/sh
set -e
for name in SENTINEL_QUORUM SENTINEL_DOWN_AFTER; do
  eval value=\$$name
  sed -i "s/\$$name/$value/g" /etc/redis/sentinel.conf
done
exec docker-entrypoint.sh redis-server /etc/redis/sentinel.conf --sentinel
