FROM debian:12-slim
RUN apt-get update && apt-get install -y redis-server redis-sentinel
COPY start.sh /
CMD ["bash", "/start.sh"]
