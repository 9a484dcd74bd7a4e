# tilt-for-a-reason, seed 569670
name: paused-and-replaced
deployment: example:kubernetes
network:
  {
    latency: 50us,
    jitter: 5us,
    loss: 0.001,
    overrides: [{ between: [redis-0, redis-0], latency: 500us, jitter: 0s, loss: 0 }],
  }
dataset: { keys: 1000, valueBytes: 100 }
clients:
  - { name: app, discover: sentinel, rediscover: always, write: 200ms, timeout: 250ms }
  - { name: pinned, at: redis-0, connect: redis-0, rediscover: always, write: 200ms, timeout: 250ms }
duration: 70s
timeline:
  - { at: 13543ms, pause: redis-1-sentinel, for: 37457ms }
  - { at: 16s, drain: redis-0 }
  - { at: 16323394us, cut: [redis-1, redis-2], for: 32222ms }
  - { at: 18s, rejoin: redis-0 }
  - { at: 18286600us, cut: [redis-1, redis-0-sentinel], for: 4912ms }
  - { at: 18808394us, stop: redis-1 }
  - { at: 18858394us, start: redis-1 }
  - { at: 31131ms, heal: [redis-0, redis-1] }
  - { at: 51500ms, start: redis-0 }
  - { at: 62500ms, start: redis-1 }
