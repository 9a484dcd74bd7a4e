# sentinel-keeps-periods, seed 1
name: subscription-to-a-removed-pod
deployment: example:kubernetes
duration: 45s
timeline:
  - { at: 22s, partition: redis-2-sentinel, from: redis-1 }
  - { at: 26500ms, crash: redis-1 }
