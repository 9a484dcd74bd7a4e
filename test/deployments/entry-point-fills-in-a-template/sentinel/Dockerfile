FROM redis:6.2
ENV SENTINEL_QUORUM=3 SENTINEL_DOWN_AFTER=30000
COPY sentinel.conf /etc/redis/sentinel.conf
COPY start.sh /usr/local/bin/
RUN chown redis:redis /etc/redis/* && chmod +x /usr/local/bin/start.sh
ENTRYPOINT ["start.sh"]
