FROM redis:7.2
COPY sentinel.conf /etc/sentinel.conf
CMD ["redis-sentinel", "/etc/sentinel.conf"]
