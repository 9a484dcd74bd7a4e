# yaml-language-server: $schema=../../scenario.schema.json
name: slow-dns
about: Each lookup of a lost replica blocks the Sentinels for 3 s, so they enter TILT.
deployment: ./manifests/fixed-roles.yaml
kubernetes: { podStart: 5s, dnsCache: 0s }
duration: 60s
clients:
  - { name: app, write: 100ms }
timeline:
  - { at: 0s, names: { unresolvable: redis-2, after: 3s } }
  - { at: 0s, crash: redis-2 }
expect:
  - { event: +tilt }
