folder: redis
error: Can't resolve instance hostname
