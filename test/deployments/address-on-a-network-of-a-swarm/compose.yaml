# The network of the swarm has 10.0.1.0/24: its 67th address is no machine's, whatever is published there.
services:
  r1: { image: "redis:7.2", networks: [back], ports: ["6379:6379"] }
  r2: { image: "redis:7.2", networks: [back], command: redis-server --replicaof r1 6379 }
  s1:
    image: redis:7.2
    networks: [back]
    command: sh -c "cp /sentinel.conf /data/ && exec redis-sentinel /data/sentinel.conf"
    volumes: [./sentinel.conf:/sentinel.conf:ro]
networks: { back: { driver: overlay } }
