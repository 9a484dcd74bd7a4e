# convergence, seed 263470
name: switch-to-an-unresolved-name
deployment: example:kubernetes
network:
  {
    latency: 500us,
    jitter: 0s,
    loss: 0,
    overrides: [{ between: [redis-0, redis-1-sentinel], latency: 40ms, jitter: 4ms, loss: 0 }],
  }
clients:
  - { name: app, discover: sentinel, rediscover: always, write: 50ms, timeout: 250ms, subscribe: true }
  - { name: pinned, at: redis-0, connect: redis-0, rediscover: always, write: 50ms, timeout: 250ms }
duration: 299032ms
timeline:
  - { at: 11s, start: redis-2-sentinel }
  - { at: 19s, heal: [redis-0, redis-1] }
  - { at: 19451ms, cut: [redis-0-sentinel, [redis-1-sentinel, redis-2-sentinel]], for: 28581ms }
  - { at: 20369ms, pause: redis-2, for: 27663ms }
  - { at: 20975ms, kill: redis-0 }
  - { at: 26347958us, kill: redis-1 }
  - { at: 26878958us, start: redis-1 }
  - { at: 39975ms, clock: { node: node-c, by: 25600ms } }
