FROM redis:7.2
RUN printf 'sentinel resolve-hostnames yes\nsentinel monitor shop main 6379 1\n' > /s.conf
CMD ["redis-sentinel", "/s.conf"]
