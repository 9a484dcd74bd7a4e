services:
  r1: { image: redis }
  r2: { image: redis, command: redis-server --replicaof r1 6379 }
  s1:
    image: redis
    command: >
      sh -c "cat > /tmp/s.conf <<EOF
      sentinel monitor mymaster r1 6379 1
      EOF
      redis-sentinel /tmp/s.conf"
