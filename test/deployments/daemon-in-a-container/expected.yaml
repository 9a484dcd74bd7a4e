error: "r1 ends as soon as it has started: daemonize yes sends redis-server into the background"
