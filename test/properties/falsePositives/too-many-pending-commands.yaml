# pings-in-time, seed 295
name: too-many-pending-commands
deployment:
  path: example:basic
  change:
    sentinels: "5"
    replicas: "3"
    down-after-milliseconds: 1s
    failover-timeout: 3s
    min-replicas-to-write: "2"
network: { latency: 30ms, jitter: 20ms }
clients:
  - { name: app, discover: sentinel, write: 100ms, from: -5s }
  - { name: neighbour, at: redis-1, discover: sentinel, write: 100ms, from: -5s }
duration: 40s
timeline:
  - { at: 1us, isolate: "@master", for: 6195ms }
  - { at: 1355652us, stop: "@master", for: 4s }
  - { at: 1380001us, pause: "@master", for: 1800ms }
  - { at: 8492360us, pause: "@master", for: 900ms }
  - { at: 8596123us, isolate: redis-4, for: 4s }
