# restart-keeps-the-data, seed 1836
name: manual-rewrite-during-a-resync
topology:
  server: valkey:8.1
  redis:
    a1:
      - replica-announce-ip a1
      - min-replicas-max-lag 1
      - repl-backlog-size 65536
      - repl-timeout 4
      - repl-ping-replica-period 1
      - repl-backlog-ttl 1
      - repl-diskless-sync-delay 1
      - save ""
      - appendfsync no
      - maxclients 100
      - hz 3
    a2:
      - replicaof a1 6379
      - replica-announce-ip a2
      - min-replicas-max-lag 1
      - repl-backlog-size 65536
      - repl-timeout 4
      - repl-ping-replica-period 1
      - repl-backlog-ttl 1
      - repl-diskless-sync-delay 1
      - save ""
      - appendfsync no
      - maxclients 100
      - hz 3
    a3:
      - replicaof a1 6379
      - replica-announce-ip a3
      - min-replicas-max-lag 1
      - repl-backlog-size 65536
      - repl-timeout 4
      - repl-ping-replica-period 1
      - repl-backlog-ttl 1
      - repl-diskless-sync-delay 1
      - save ""
      - appendfsync no
      - maxclients 100
      - hz 3
    a4:
      - replicaof a1 6379
      - replica-announce-ip a4
      - replica-priority 0
      - min-replicas-max-lag 1
      - repl-backlog-size 65536
      - repl-timeout 4
      - repl-ping-replica-period 1
      - repl-backlog-ttl 1
      - repl-diskless-sync-delay 1
      - save ""
      - appendfsync no
      - maxclients 100
      - hz 3
  sentinels:
    s1:
      - sentinel announce-ip s1
      - sentinel resolve-hostnames yes
      - sentinel announce-hostnames yes
      - sentinel monitor mymaster a1 6379 2
      - sentinel down-after-milliseconds mymaster 1000
      - sentinel failover-timeout mymaster 12000
    s2:
      - sentinel announce-ip s2
      - sentinel resolve-hostnames yes
      - sentinel announce-hostnames yes
      - sentinel monitor mymaster a1 6379 2
      - sentinel down-after-milliseconds mymaster 1000
      - sentinel failover-timeout mymaster 12000
    s3:
      - sentinel announce-ip s3
      - sentinel resolve-hostnames yes
      - sentinel announce-hostnames yes
      - sentinel monitor mymaster a1 6379 2
      - sentinel down-after-milliseconds mymaster 1000
      - sentinel failover-timeout mymaster 12000
  isRandom: true
  hosts:
    box1:
      - a1
      - a4
      - s3
    box2:
      - a2
      - s1
    box3:
      - a3
      - s2
network: { latency: 50us, jitter: 5us, loss: 0.001 }
dataset: { keys: 100000, valueBytes: 100 }
clients:
  - { name: app, discover: [s3], write: 200ms, timeout: 3s, subscribe: true }
duration: 70s
timeline:
  - { at: 0s, cut-one-way: [a1, a3], for: 19878ms }
  - { at: 9114ms, command: [a1, CLIENT, PAUSE, "16253", WRITE] }
  - { at: 12378ms, pause: a1, for: 41s }
  - { at: 13467877us, command: [a2, CLIENT, PAUSE, "6400"] }
  - { at: 63902404us, disk: { node: a1, full: true }, for: 200ms }
  - { at: 63902404us, command: [a1, BGREWRITEAOF] }
