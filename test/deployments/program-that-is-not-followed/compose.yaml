services:
  r1:
    build:
      dockerfile_inline: |
        FROM redis:7.2
        RUN apt-get update && apt-get install -y python3
    command: sh -c "python3 settings.py > redis.conf && redis-server redis.conf"
