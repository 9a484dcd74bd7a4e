FROM redis:7.2
RUN apt-get install -y wget && wget -q https://download.redis.io/redis-stable/redis.conf -O /etc/redis.conf \
 && sed -i 's/^bind .*/bind 0.0.0.0/; s/^protected-mode yes/protected-mode no/' /etc/redis.conf
CMD ["redis-server", "/etc/redis.conf"]
