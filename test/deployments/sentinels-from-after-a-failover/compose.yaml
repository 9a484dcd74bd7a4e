services:
  r1: { image: "redis:7.2", networks: { default: { ipv4_address: 10.9.0.11 } } }
  r2:
    {
      image: "redis:7.2",
      command: redis-server --replicaof r1 6379,
      networks: { default: { ipv4_address: 10.9.0.12 } },
    }
  s1:
    &sentinel {
      image: "redis:7.2",
      command: redis-sentinel /data/sentinel.conf,
      volumes: ["./sentinel.conf:/data/sentinel.conf"],
    }
  s2: *sentinel
  s3: *sentinel
networks:
  default: { ipam: { config: [{ subnet: 10.9.0.0/24 }] } }
