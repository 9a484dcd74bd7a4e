FROM redis:7.2
ARG CONF
COPY ${CONF} /etc/redis.conf
CMD ["redis-server", "/etc/redis.conf"]
