FROM haproxy:3.0
COPY start.sh /start.sh
ENTRYPOINT ["sh", "/start.sh"]
