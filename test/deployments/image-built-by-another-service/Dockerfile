FROM redis:7.2
RUN printf 'sentinel resolve-hostnames yes\nsentinel monitor mymaster r1 6379 2\nsentinel down-after-milliseconds mymaster 5000\n' > /s.conf
CMD ["redis-sentinel", "/s.conf"]
