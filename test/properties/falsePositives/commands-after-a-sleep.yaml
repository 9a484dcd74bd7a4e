# full-disk-takes-no-writes, seed 1
name: commands-after-a-sleep
about: "AOF is turned off and on again by commands that waited for the end of a sleep, with writes between them."
topology:
  redis:
    a1: ["appendonly yes", 'save ""']
  sentinels:
    s1:
      - sentinel resolve-hostnames yes
      - sentinel monitor mymaster a1 6379 1
      - sentinel down-after-milliseconds mymaster 10000
      - sentinel failover-timeout mymaster 10000
network: { latency: 50us, jitter: 0s, loss: 0 }
clients:
  - { name: app, discover: sentinel, write: 50ms, timeout: 1s }
  - { name: pinned, at: a1, connect: a1, write: 50ms, timeout: 1s }
duration: 30s
timeline:
  - { at: 1s, disk: { node: a1, full: true }, for: 20s }
  - { at: 3s, command: [a1, DEBUG, SLEEP, "4.5"] }
  - { at: 3.5s, command: [a1, CONFIG, SET, appendonly, "no"] }
  - { at: 6.5s, command: [a1, CONFIG, SET, appendonly, "yes"] }
