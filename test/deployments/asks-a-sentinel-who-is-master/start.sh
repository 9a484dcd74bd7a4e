#!/bin/sh
for try in $(seq ${PATIENCE:-1}); do
  master=$(redis-cli -h s1 -p 26379 sentinel get-master-addr-by-name cache)
  [ -n "$master" ] && break
  sleep 1
done
if [ -z "$master" ] || redis-cli -h $(echo $master | cut -d' ' -f1) info replication | grep -q role:slave; then
  exec redis-server
fi
exec redis-server --replicaof $master
