# promoted-soon, seed 189742
name: promotion-undone-by-a-peer
deployment:
  path: example:basic
  change:
    sentinels: "2"
    replicas: "1"
    quorum: "1"
    down-after-milliseconds: "1534"
    failover-timeout: "3750"
    min-replicas-to-write: "1"
    min-replicas-max-lag: 2s
    parallel-syncs: "1"
    repl-backlog-size: 3631kb
clients:
  - { name: app, discover: sentinel, write: 100ms, from: -5s }
  - {
      name: neighbour,
      at: redis-1,
      followsMaster: true,
      discover: sentinel,
      write: 100ms,
      from: -5s,
      measuresLossOnly: true,
    }
duration: 30880161us
timeline:
  - { at: 1us, kill: "@master" }
  - { at: 2651817us, start: redis-1 }
  - { at: 20651817us, pause: redis-2 }
