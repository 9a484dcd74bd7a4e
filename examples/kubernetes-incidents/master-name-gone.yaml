# yaml-language-server: $schema=../../scenario.schema.json
name: master-name-gone
about: The name of the lost master takes 1 s to fail each lookup. No failover happens while the pod is away.
deployment: ./manifests/fixed-roles.yaml
kubernetes: { podStart: 5s, dnsCache: 0s }
duration: 90s
clients:
  - { name: app, write: 100ms }
timeline:
  - { at: 0s, names: { unresolvable: redis-0, after: 1s } }
  - { at: 0s, crash: redis-0 }
expect:
  - { failover: false }
  - { downtime: { atLeast: 85s } }
