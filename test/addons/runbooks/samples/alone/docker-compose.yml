services:
  cache:
    image: redis:7.2
    container_name: cache
    command: redis-server --appendonly yes --maxmemory 64mb --maxmemory-policy allkeys-lru
    restart: unless-stopped
    volumes: [cache:/data]
    healthcheck: { test: redis-cli ping | grep PONG, interval: 5s, retries: 3 }
volumes: { cache: {} }
