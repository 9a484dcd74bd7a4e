FROM redis:7.2
RUN printf 'sentinel resolve-hostnames yes\nsentinel monitor shop shop_main 6379 3\n' > /data/watch.conf
CMD ["redis-sentinel", "/data/watch.conf"]
