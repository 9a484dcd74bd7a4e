# yaml-language-server: $schema=../../scenario.schema.json
name: haproxy-old-connections
about: After a failover, HAProxy sends some connections to the demoted master before its checks fail. They stay there.
deployment: { path: ./manifests/fixed-roles.yaml, file: [./manifests/haproxy.yaml] }
kubernetes: { podStart: 5s, dnsCache: 0s }
duration: 70s
clients:
  - { name: app, connect: haproxy, connections: 4, write: 100ms }
timeline:
  - { at: 0s, command: [sentinel-0, SENTINEL, FAILOVER, mymaster] }
expect:
  - { failover: { within: 5s } }
  - { refused: { kind: READONLY, atLeast: 50s } }
