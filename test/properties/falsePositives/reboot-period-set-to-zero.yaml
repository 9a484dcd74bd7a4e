# pings-in-time sdown-within, seed 825650
# The restarted master is still loading when the period becomes 0, so it is down until its first PONG.
# Redis 7.0.15 does the same: it logs +sdown in the tick after the SENTINEL SET.
name: reboot-period-set-to-zero
deployment:
  path: example:basic
  change:
    down-after-milliseconds: 5s
    master-reboot-down-after-period: 60s
    appendonly: "yes"
    quorum: "4"
dataset: { keys: 300000, valueBytes: 100 }
compression: "1"
loadingSpeed: 1mb/s
duration: 50s
timeline:
  - { at: 0s, crash: "@master", for: 1s }
  - { at: 16s, command: ["@sentinels", SENTINEL, SET, mymaster, master-reboot-down-after-period, "0"] }
