# The first notes its id there, and the others take it for their own.
master: main
replicas: [copy]
sentinels: [watch-1, watch-2, watch-3]
failsOver: false
says: "watch-1, watch-2 and watch-3 share one config file"
