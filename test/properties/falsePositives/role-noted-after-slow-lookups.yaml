# sdown-within, seed 590437
name: role-noted-after-slow-lookups
topology:
  redis:
    a1:
      - replica-announce-ip a1
      - min-replicas-max-lag 2
      - repl-backlog-size 65536
      - repl-diskless-sync no
      - appendonly yes
      - repl-diskless-sync-delay 0
      - save ""
    a2:
      - replicaof a1 6379
      - replica-announce-ip a2
      - replica-priority 50
      - min-replicas-max-lag 2
      - repl-backlog-size 65536
      - repl-diskless-sync no
      - appendonly yes
      - repl-diskless-sync-delay 0
      - save ""
    a3:
      - replicaof a1 6379
      - replica-announce-ip a3
      - min-replicas-max-lag 2
      - repl-backlog-size 65536
      - repl-diskless-sync no
      - appendonly yes
      - repl-diskless-sync-delay 0
      - save ""
    b1:
      - replica-announce-ip b1
      - min-replicas-max-lag 2
      - repl-backlog-size 65536
      - repl-diskless-sync no
      - appendonly yes
      - repl-diskless-sync-delay 0
      - save ""
    b2:
      - replicaof b1 6379
      - replica-announce-ip b2
      - replica-priority 50
      - min-replicas-max-lag 2
      - repl-backlog-size 65536
      - repl-diskless-sync no
      - appendonly yes
      - repl-diskless-sync-delay 0
      - save ""
    b3:
      - replicaof b1 6379
      - replica-announce-ip b3
      - min-replicas-max-lag 2
      - repl-backlog-size 65536
      - repl-diskless-sync no
      - appendonly yes
      - repl-diskless-sync-delay 0
      - save ""
    b4:
      - replicaof b1 6379
      - replica-announce-ip b4
      - min-replicas-max-lag 2
      - repl-backlog-size 65536
      - repl-diskless-sync no
      - appendonly yes
      - repl-diskless-sync-delay 0
      - save ""
    c1:
      - replica-announce-ip c1
      - min-replicas-max-lag 2
      - repl-backlog-size 65536
      - repl-diskless-sync no
      - appendonly yes
      - repl-diskless-sync-delay 0
      - save ""
    c2:
      - replicaof c1 6379
      - replica-announce-ip c2
      - replica-priority 50
      - min-replicas-max-lag 2
      - repl-backlog-size 65536
      - repl-diskless-sync no
      - appendonly yes
      - repl-diskless-sync-delay 0
      - save ""
    c3:
      - replicaof c1 6379
      - replica-announce-ip c3
      - min-replicas-max-lag 2
      - repl-backlog-size 65536
      - repl-diskless-sync no
      - appendonly yes
      - repl-diskless-sync-delay 0
      - save ""
  sentinels:
    s1:
      - sentinel announce-ip s1
      - sentinel resolve-hostnames yes
      - sentinel announce-hostnames yes
      - sentinel monitor mymaster a1 6379 2
      - sentinel down-after-milliseconds mymaster 1000
      - sentinel failover-timeout mymaster 12000
      - sentinel monitor second b1 6379 2
      - sentinel down-after-milliseconds second 1000
      - sentinel failover-timeout second 12000
      - sentinel monitor third c1 6379 2
      - sentinel down-after-milliseconds third 1000
      - sentinel failover-timeout third 12000
    s2:
      - sentinel announce-ip s2
      - sentinel resolve-hostnames yes
      - sentinel announce-hostnames yes
      - sentinel monitor mymaster a1 6379 2
      - sentinel down-after-milliseconds mymaster 1000
      - sentinel failover-timeout mymaster 12000
      - sentinel monitor second b1 6379 2
      - sentinel down-after-milliseconds second 1000
      - sentinel failover-timeout second 12000
      - sentinel monitor third c1 6379 2
      - sentinel down-after-milliseconds third 1000
      - sentinel failover-timeout third 12000
  isRandom: true
  hosts:
    box1:
      - a1
      - a3
      - b2
      - b4
      - c2
      - s1
    box2:
      - a2
      - b1
      - b3
      - c1
      - c3
      - s2
network:
  {
    latency: 5ms,
    jitter: 0s,
    loss: 0,
    overrides: [{ between: [c2, a3], latency: 50us, jitter: 0s, loss: 0 }],
  }
clients:
  - { name: app, discover: sentinel, write: 200ms, timeout: 250ms }
  - { name: pinned, at: a1, connect: a1, write: 200ms, timeout: 250ms }
duration: 47s
timeline:
  - { at: 5s, command: ["@master", FAILOVER, TO, b1, "6379", FORCE, TIMEOUT, "500"] }
  - { at: 5s, command: ["@master", REPLICAOF, NO, ONE] }
  - { at: 9718ms, command: [s2, SENTINEL, REMOVE, third] }
  - { at: 16485ms, command: [s2, SENTINEL, MONITOR, third, c1, "6379", "2"] }
  - { at: 16485ms, command: [s2, SENTINEL, SET, third, down-after-milliseconds, "1000"] }
  - { at: 16485ms, command: [s2, SENTINEL, SET, third, failover-timeout, "12000"] }
  - { at: 19817ms, pause: s1, for: 8653ms }
  - { at: 22470ms, names: { unresolvable: [a2], after: 800ms }, for: 6s }
  - { at: 23072ms, command: [a1, REPLICAOF, a3, "6379"] }
