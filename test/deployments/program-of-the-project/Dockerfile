FROM redis:7.2
COPY watcher /opt/watcher
