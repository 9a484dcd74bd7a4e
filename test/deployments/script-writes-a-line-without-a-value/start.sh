#!/bin/sh
cat > /tmp/sentinel.conf <<END
port ${SENTINEL_PORT}
sentinel resolve-hostnames yes
sentinel monitor cache r1 6379 1
END
exec redis-sentinel /tmp/sentinel.conf
