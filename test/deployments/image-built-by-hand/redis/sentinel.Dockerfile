FROM redis:7.2
COPY sentinel.conf /etc/
CMD ["redis-sentinel", "/etc/sentinel.conf"]
