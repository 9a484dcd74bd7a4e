# writes-resume, seed 1
name: refusal-until-next-save
topology:
  redis:
    r1: []
    r2: [replicaof r1 6379, replica-priority 0]
  sentinels:
    s1:
      - sentinel resolve-hostnames yes
      - sentinel monitor m r1 6379 1
      - sentinel down-after-milliseconds m 3000
      - sentinel failover-timeout m 8000
clients:
  - { name: app, discover: sentinel, write: 100ms }
duration: 450s
timeline:
  - { at: 20s, disk: { node: r1, full: true }, for: 10s }
  - { at: 21s, command: [r1, BGSAVE] }
