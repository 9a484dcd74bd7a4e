# HOST is exported before docker compose up
services:
  store: { image: "redis:7.2" }
  watch:
    image: redis:7.2
    command: >
      sh -c "echo 'port 26379' > /w.conf;
      echo 'sentinel monitor store $HOST 6379 1' >> /w.conf;
      redis-sentinel /w.conf"
