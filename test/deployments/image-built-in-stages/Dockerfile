ARG VERSION=7.4
FROM redis:${VERSION} AS sentinel
WORKDIR /conf
COPY sentinel.conf ./
CMD ["redis-sentinel", "/conf/sentinel.conf"]

FROM redis:${VERSION}
ARG ROLE=master
COPY master.conf replica.conf /conf/
RUN cp /conf/$ROLE.conf /conf/redis.conf && sed -i 's/MASTER/r1/' /conf/redis.conf
CMD ["redis-server", "/conf/redis.conf"]
