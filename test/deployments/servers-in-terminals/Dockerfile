FROM redis:7.2-alpine
RUN apk add tmux
COPY *.conf start.sh /srv/
WORKDIR /srv
CMD sh start.sh; sleep infinity
