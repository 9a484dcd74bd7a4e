folder: deploy
master: main
replicas: [copy]
sentinels: [watch-1, watch-2, watch-3]
quorum: 2
downAfterMs: 4000
