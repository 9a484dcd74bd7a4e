name: stuck-handover
about: r1 hands over to a paused replica, so the Sentinels promote r3. Then r3 refuses INFO.
topology:
  server: valkey:9.1
  redis:
    r1: ["repl-timeout 300"]
    r2: ["replicaof r1 6379"]
    r3: ["replicaof r1 6379"]
  sentinels:
    s1:
      &s [
        "sentinel resolve-hostnames yes",
        "sentinel monitor mymaster r1 6379 2",
        "sentinel down-after-milliseconds mymaster 5000",
        "sentinel failover-timeout mymaster 60000",
      ]
    s2: *s
    s3: *s
  wiring: { addresses: { r2: 10.0.1.2 } }
duration: 150s
clients:
  - { name: app, discover: sentinel, write: 200ms }
timeline:
  - { at: 1s, pause: r2 }
  - { at: 2s, command: [r1, FAILOVER, TO, 10.0.1.2, "6379", TIMEOUT, "100", FORCE] }
  - { at: 55s, command: [r3, ACL, SETUSER, default, -info] }
