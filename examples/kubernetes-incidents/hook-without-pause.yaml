# yaml-language-server: $schema=../../scenario.schema.json
name: hook-without-pause
about: The hook asks for a failover but does not pause writes. The old master accepts writes that are then lost.
deployment: ./manifests/fixed-roles.yaml
kubernetes: { podStart: 10s, dnsCache: 0s }
duration: 40s
clients:
  - { name: app, write: 100ms }
timeline:
  - { at: 0s, delete-pod: redis-0 }
expect:
  - { failover: { within: 5s } }
  - { lostWrites: { atLeast: 10 } }
