# sentinel-keeps-periods, seed 1
name: x
deployment: example:kubernetes
clients: [{ name: app, discover: sentinel, write: 200ms, timeout: 250ms }]
duration: 60s
timeline: [{ at: 1s, kill: redis-0 }]
