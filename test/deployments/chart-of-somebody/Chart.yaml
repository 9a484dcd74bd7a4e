name: cache
