# yaml-language-server: $schema=../../scenario.schema.json
name: only-replicas
about: After a failover, the new master restarts as a replica of pod 0, which replicates from it.
deployment: ./manifests/fixed-roles.yaml
kubernetes: { podStart: 5s, dnsCache: 0s }
duration: 90s
clients:
  - { name: app, write: 100ms }
timeline:
  - { at: 0s, command: [sentinel-0, SENTINEL, FAILOVER, mymaster] }
  - { at: 30s, crash-container: "@master" }
expect:
  - { downtime: { atLeast: 25s } }
