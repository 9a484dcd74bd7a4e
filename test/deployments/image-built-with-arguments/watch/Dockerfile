FROM redis:7.2
COPY watch.conf /data/watch.conf
CMD ["redis-sentinel", "/data/watch.conf"]
