services:
  r1: { image: "redis:7.2" }
  s1: { build: ., command: sh -c "mkdir -p /log && /opt/watcher /log/sentinel.conf --sentinel" }
