services:
  r1: { image: "redis:7.2", networks: [data, watch] }
  # The sentinels hear of it and never reach it.
  r2: { image: "redis:7.2", command: redis-server --replicaof r1 6379, networks: [data] }
  s1: &sentinel
    image: redis:7.2
    networks: [watch]
    command: sh -c "cp /sentinel.conf /data/ && exec redis-sentinel /data/sentinel.conf"
    volumes: [./sentinel.conf:/sentinel.conf:ro]
  s2: *sentinel
  s3: *sentinel
networks: { data, watch }
