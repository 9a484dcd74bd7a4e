x-sentinel: &sentinel
  image: redis:7-alpine
  environment: { MASTER: r1, QUORUM: 2 }
  entrypoint: ["/bin/sh", "-c"]
  command:
    - |
      cat > /tmp/sentinel.conf <<EOF
      port 26379
      sentinel resolve-hostnames yes
      sentinel announce-hostnames yes
      sentinel monitor mymaster $${MASTER} $${PORT:-6379} $$QUORUM
      EOF
      echo "sentinel down-after-milliseconds mymaster 3000" >> /tmp/sentinel.conf
      until getent hosts "$$MASTER"; do sleep 1; done
      exec redis-server /tmp/sentinel.conf --sentinel
services:
  r1: { image: "redis:7-alpine" }
  r2: { image: "redis:7-alpine", command: redis-server --slaveof r1 6379 }
  r3: { image: "redis:7-alpine", command: sh -c 'redis-server --slaveof r1 6379' }
  s1: *sentinel
  s2: *sentinel
  s3: *sentinel
