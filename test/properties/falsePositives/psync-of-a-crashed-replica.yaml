# partial-resync-if-covered, seed 1
# The paused master answers the PSYNC of a replica that has crashed meanwhile, and then that of another.
name: psync-of-a-crashed-replica
topology:
  redis:
    r1: [save "", tcp-keepalive 5]
    r2: [replicaof r1 6379, save ""]
    r3: [replicaof r1 6379, save ""]
  sentinels:
    s1: [sentinel resolve-hostnames yes, sentinel monitor mymaster r1 6379 2]
network: { latency: 100ms, jitter: 0s, loss: 0 }
duration: 50s
timeline:
  - { at: 0s, pause: r1, for: 5s }
  - { at: 0.5s, command: [r2, CLIENT, KILL, TYPE, master] }
  - { at: 2s, command: [r3, REPLICAOF, "NO", ONE] }
  - { at: 2.5s, command: [r3, REPLICAOF, r1, "6379"] }
  - { at: 5.3s, pause: r1, for: 30s }
  - { at: 6s, crash: r2 }
