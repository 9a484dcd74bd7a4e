FROM redis:7.2
COPY start.sh /usr/local/bin/
ENTRYPOINT ["start.sh"]
