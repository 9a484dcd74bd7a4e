# yaml-language-server: $schema=../../scenario.schema.json
name: self-appointed-master
about: A new pod reaches no Sentinel and starts as a master. The other Sentinels never learn its new address.
deployment: ./manifests/self-appointing.yaml
kubernetes: { podStart: 5s, dnsCache: 0s }
duration: 3m
clients:
  - { name: app, discover: [redis-0-sentinel], write: 100ms }
  - { name: other, discover: [redis-2-sentinel], write: 100ms, from: 40s }
timeline:
  - { at: 0s, partition: [[redis-2], [redis-0, redis-1]], for: 30s }
  - { at: 1s, delete-pod: redis-2 }
expect:
  - { failover: false }
  - { event: { name: +convert-to-slave, happens: false } }
  - { event: { name: role-changed, node: redis-2, happens: false } }
  - { keys: { node: redis-2, atLeast: 1000 } }
