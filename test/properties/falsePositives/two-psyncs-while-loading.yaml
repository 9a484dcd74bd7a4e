# partial-resync-if-covered, seed 85313
# The loading master reads the PSYNC of both replicas, and then answers one with a full resync and one with a partial one.
name: two-psyncs-while-loading
topology:
  redis:
    a1:
      - replica-priority 0
      - repl-diskless-sync no
      - requirepass secret-1
      - masterauth secret-1
      - save ""
    a2: &lines1
      - replicaof a1 6379
      - replica-priority 0
      - repl-diskless-sync no
      - requirepass secret-1
      - masterauth secret-1
      - save ""
    a3: *lines1
  sentinels:
    s1:
      - sentinel resolve-hostnames yes
      - sentinel monitor mymaster a1 6379 1
      - sentinel down-after-milliseconds mymaster 5000
      - sentinel failover-timeout mymaster 5000
      - sentinel auth-pass mymaster secret-1
network: { latency: 50us, jitter: 0s, loss: 0 }
dataset: { keys: 104858, valueBytes: 100 }
compression: "1"
savingSpeed: 4mb/s
loadingSpeed: 1mb/s
clients:
  - { name: app, discover: sentinel, write: 200ms, password: secret-1 }
duration: 46s
timeline:
  - { at: 0s, down: a2 }
  - { at: 3s, start: a2 }
  - { at: 7s, crash: "@master", for: 22s }
