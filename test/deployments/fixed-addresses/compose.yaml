services:
  r1: { image: "redis:7.2", networks: { n: { ipv4_address: 10.7.0.11 } } }
  r2:
    {
      image: "redis:7.2",
      command: redis-server --replicaof 10.7.0.11 6379,
      networks: { n: { ipv4_address: 10.7.0.12 } },
    }
  r3:
    {
      image: "redis:7.2",
      command: redis-server --replicaof 10.7.0.11 6379,
      networks: { n: { ipv4_address: 10.7.0.13 } },
    }
  s1: &sentinel
    image: redis:7.2
    networks: [n]
    command: sh -c "cp /sentinel.conf /data/ && exec redis-sentinel /data/sentinel.conf"
    volumes: [./sentinel.conf:/sentinel.conf:ro]
  s2: *sentinel
  s3: *sentinel
networks: { n: { ipam: { config: [{ subnet: 10.7.0.0/24 }] } } }
