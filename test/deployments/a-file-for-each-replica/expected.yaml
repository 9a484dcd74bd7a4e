master: main
replicas: [copy-1, copy-2]
sentinels: [watch-1, watch-2, watch-3]
