services:
  r1: { build: image, command: serve.sh }
  r2: { build: image, command: sh -c "serve.sh --replicaof r1 6379" }
  s1: &sentinel { build: image, command: watch r1 }
  s2: { build: image, command: bash watch r1 }
  s3: *sentinel
