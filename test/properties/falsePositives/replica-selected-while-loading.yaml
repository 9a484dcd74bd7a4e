# promoted-soon, seed 228
name: replica-selected-while-loading
deployment:
  path: example:basic
  change:
    down-after-milliseconds: 1s
    failover-timeout: 3s
    server: redis:8.2
    quorum: "1"
    appendfsync: always
dataset: { keys: 524288, valueBytes: 100 }
clients:
  - { name: app, discover: sentinel, write: 100ms, from: -5s }
  - { name: neighbour, at: redis-1, discover: sentinel, write: 100ms, from: -5s }
duration: 40s
timeline:
  - { at: 1us, kill: "@master", for: 2133ms }
  - { at: 1110203us, kill: "@master", for: 900ms }
  - { at: 3005907us, kill: redis-1, for: 1800ms }
  - { at: 5803265us, kill: redis-2, for: 900ms }
  - { at: 5804573us, kill: redis-3, for: 100ms }
