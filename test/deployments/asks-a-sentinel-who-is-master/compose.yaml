# Nobody is told whom to follow: every server asks a Sentinel, and the first one is master as no Sentinel runs yet.
services:
  r1: &server
    image: redis:7.2
    entrypoint: sh /start.sh
    volumes: [./start.sh:/start.sh:ro]
  s1: &sentinel
    image: redis:7.2
    depends_on: [r1]
    healthcheck: { test: redis-cli -p 26379 ping }
    command: >
      sh -c "until [ \"$$(redis-cli -h r1 role | head -1)\" = master ]; do sleep 1; done;
      printf 'sentinel resolve-hostnames yes\nsentinel monitor cache r1 6379 2\nsentinel down-after-milliseconds cache 5000\n' > /s.conf;
      redis-sentinel /s.conf"
  s2: *sentinel
  s3: *sentinel
  r2: { <<: *server, depends_on: { s1: { condition: service_healthy } } }
  r3: { <<: *server, environment: { PATIENCE: "30" } }
