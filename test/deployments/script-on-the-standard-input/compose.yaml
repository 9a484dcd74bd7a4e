services:
  r1: { image: "redis:7.2" }
  r2: { image: "redis:7.2", command: redis-server --replicaof r1 6379 }
  s:
    image: "redis:7.2"
    scale: 3
    entrypoint: |
      bash -c 'bash -s <<EOF
      "/bin/bash" -c "cat <<EOF > /tmp/sentinel.conf
      sentinel resolve-hostnames yes
      sentinel monitor mymaster r1 6379 2
      sentinel down-after-milliseconds mymaster 4000
      EOF"
      "/bin/bash" -c "redis-sentinel /tmp/sentinel.conf"
      EOF'
