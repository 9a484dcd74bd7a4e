master: cache
replicas: [cache-copy]
sentinels: [watch-1, watch-2, watch-3]
quorum: 2
failsOver: true
