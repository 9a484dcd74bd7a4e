x-server: &server |
  sed -i -e "s/^bind 127.0.0.1.*/bind 0.0.0.0/; s/^protected-mode .*/protected-mode no/" $$CONF
  [ -z "$$MASTER" ] || sed -i -E "s/^# (slaveof|replicaof) .*/\1 $$MASTER 6379/" $$CONF
  exec redis-server $$CONF --daemonize no
services:
  r1:
    build: { dockerfile_inline: "FROM centos:7\nRUN yum -y install epel-release && yum -y install redis" }
    environment: { CONF: /etc/redis.conf }
    command: ["sh", "-c", *server]
  r2:
    build: { dockerfile_inline: "FROM debian:12\nRUN apt-get update && apt-get install -y redis-server" }
    environment: { CONF: /etc/redis/redis.conf, MASTER: r1 }
    command: ["sh", "-c", *server]
  s1: &sentinel
    build: { dockerfile_inline: "FROM alpine:3.12\nRUN apk add --no-cache redis" }
    command: sh -c 'sed -i "s/^sentinel monitor mymaster 127.0.0.1/sentinel monitor mymaster r1/" /etc/sentinel.conf && redis-sentinel /etc/sentinel.conf'
  s2: *sentinel
  # It goes into the background, and the container stays for its log.
  s3:
    build: { dockerfile_inline: "FROM debian:12\nRUN apt-get update && apt-get install -y redis-sentinel" }
    command:
      - sh
      - -c
      - |
        sed -i "s/^sentinel monitor .*/sentinel monitor mymaster r1 6379 2/; s/resolve-hostnames no/resolve-hostnames yes/" /etc/redis/sentinel.conf
        redis-sentinel /etc/redis/sentinel.conf
        tail -f /var/log/redis/redis-sentinel.log
