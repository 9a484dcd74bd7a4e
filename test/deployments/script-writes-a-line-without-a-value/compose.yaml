services:
  r1:
    image: redis:7.2
    ports: ["6379:6379"]
  s1:
    build: .
    environment: { SENTINEL_PORT }
