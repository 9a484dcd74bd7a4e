x-sentinel: &sentinel
  image: "redis:5"
  links: ["first:the-master"]
  command: sh -c "echo 'sentinel monitor mymaster the-master 6379 2' > /s.conf; echo 'sentinel down-after-milliseconds mymaster 5000' >> /s.conf; redis-sentinel /s.conf"
services:
  first: { image: "redis:5" }
  second: { image: "redis:5", links: ["first:the-master"], command: redis-server --slaveof the-master 6379 }
  s1: *sentinel
  s2: *sentinel
  s3: *sentinel
