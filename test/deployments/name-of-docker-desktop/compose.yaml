# By way of the host, under the name that only Docker Desktop has by itself.
services:
  r1:
    {
      image: "redis:7.2",
      ports: ["6379:6379"],
      command: redis-server --replica-announce-ip host.docker.internal,
    }
  r2:
    image: redis:7.2
    ports: ["6380:6379"]
    command: >
      redis-server --replicaof r1 6379 --replica-announce-ip host.docker.internal --replica-announce-port 6380
  s1:
    image: redis:7.2
    command: sh -c "cp /sentinel.conf /data/ && exec redis-sentinel /data/sentinel.conf"
    volumes: [./sentinel.conf:/sentinel.conf:ro]
