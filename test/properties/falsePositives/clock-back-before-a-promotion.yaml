# promoted-soon, seed 8070085
name: clock-back-before-a-promotion
about: The leader's clock was set back, so the INFO that shows the promotion comes late (S-PERIOD-3).
deployment: example:recommended
clients:
  - { name: app, discover: sentinel, write: 100ms }
duration: 53s
timeline:
  - { at: 11s, clock: { node: "@sentinels", by: -35300ms } }
  - { at: 23s, crash: "@master" }
