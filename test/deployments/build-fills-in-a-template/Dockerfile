FROM redis:7.2-alpine
ARG MASTER
ARG QUORUM
RUN apk add --no-cache gettext && mkdir /watch
COPY sentinel.conf.in /
RUN envsubst < /sentinel.conf.in > /watch/sentinel.conf
