FROM ubuntu:20.04
RUN apt-get update && apt-get install -y --no-install-recommends \
    redis-server redis-sentinel
COPY sentinel.conf /etc/
RUN echo '# made by hand' >> /etc/sentinel.conf
