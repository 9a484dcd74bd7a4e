about: A replica is paused until its output buffer overflows.
deployment:
  path: example:basic
  change: { client-output-buffer-limit: replica 32mb 0 0, repl-backlog-size: 1mb }
load: 4mb/s
duration: 30s
timeline:
  - { at: 0s, pause: redis-2, for: 15s }
