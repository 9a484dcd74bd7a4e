# tilt-for-a-reason, seed 967996
name: paused-during-a-rollout
deployment: example:kubernetes
network: { latency: 40ms, jitter: 0s, loss: 0 }
dataset: { keys: 1000, valueBytes: 100 }
clients:
  - { name: app, discover: [redis-2-sentinel], rediscover: always, write: 100ms, subscribe: true }
duration: 70s
timeline:
  - { at: 1722ms, cut: [redis-1, redis-0], for: 23389ms }
  - { at: 3s, kill: redis-0 }
  - { at: 8240890us, crash-container: redis-2-sentinel }
  - { at: 14615284us, power-off: redis-2-sentinel }
  - { at: 14815284us, start: redis-2-sentinel }
  - { at: 21246517us, pause: redis-2-sentinel, for: 41896ms }
  - { at: 30247ms, rollout: redis-0 }
