# yaml-language-server: $schema=../../scenario.schema.json
name: stale-addresses
about: All servers return with new addresses. The Sentinels keep the old ones, and find no replica to promote.
deployment: ./manifests/pod-addresses.yaml
kubernetes: { podStart: 5s, dnsCache: 0s }
duration: 3m
clients:
  - { name: app, write: 100ms }
timeline:
  - { at: 0s, delete-pod: [redis-0, redis-1, redis-2] }
expect:
  - { event: -failover-abort-no-good-slave }
  - { failover: false }
  - { downtime: { atLeast: 170s } }
