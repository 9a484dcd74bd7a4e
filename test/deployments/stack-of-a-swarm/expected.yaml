master: main
replicas: [copy-1, copy-2, copy-3, copy-4]
sentinels: [watch-1, watch-2, watch-3, watch-4, watch-5]
quorum: 3
