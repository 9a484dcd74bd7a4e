services:
  s1: &sentinel
    image: redis:7.2
    volumes: ["./sentinel.conf:/s/sentinel.conf:ro"]
    command: sh -c "cp /s/sentinel.conf /tmp && redis-sentinel /tmp/sentinel.conf"
  s2: *sentinel
  s3: *sentinel
