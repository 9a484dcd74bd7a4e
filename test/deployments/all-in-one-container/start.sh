#!/bin/bash
redis-server --port 6379 &
redis-server --port 6380 --replicaof localhost 6379 --daemonize yes
for port in 26379 26380 26381; do
  cat > /tmp/$port.conf <<EOF
port $port
sentinel monitor mymaster 127.0.0.1 6379 2
sentinel down-after-milliseconds mymaster 5000
EOF
  redis-sentinel /tmp/$port.conf &
done
wait
