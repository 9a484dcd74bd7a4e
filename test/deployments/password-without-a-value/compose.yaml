services:
  r1:
    {
      image: "redis:7.2",
      command: "redis-server --requirepass ${CACHE_PASSWORD} --masterauth ${CACHE_PASSWORD} --save 60 1",
    }
