# yaml-language-server: $schema=../../scenario.schema.json
name: empty-master
about: The master crashes and is back, empty, before down-after. The replicas copy it.
deployment: ./manifests/fixed-roles.yaml
kubernetes: { podStart: 5s, dnsCache: 0s }
dataset: { keys: 1000, valueBytes: 100 }
duration: 30s
clients:
  - { name: app, write: 100ms, from: 2s }
timeline:
  - { at: 0s, crash-container: redis-0 }
expect:
  - { failover: false }
  - { keys: { node: redis-1, atMost: 400 } }
  - { keys: { node: redis-2, atMost: 400 } }
