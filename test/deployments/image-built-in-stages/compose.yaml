services:
  r1: { build: . }
  r2: { build: { context: ., args: { ROLE: replica } } }
  r3: { build: { context: ., args: { ROLE: replica } } }
  s1: &sentinel { build: { context: ., target: sentinel } }
  s2: *sentinel
  s3: *sentinel
