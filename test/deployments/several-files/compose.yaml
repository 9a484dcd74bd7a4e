include: [replicas.yaml]
services:
  r1: { image: "redis:7.2" }
  s1: { extends: { file: base/sentinel.yaml, service: sentinel }, profiles: [watched] }
  s2: { extends: s1 }
  s3: { extends: s1 }
  cli: { image: "redis:7.2", command: redis-cli -h r1, profiles: [tools] }
