# The first notes its id there, and the others take it for their own.
master: main
replicas: [copy]
sentinels: [watch-1, watch-2, watch-3]
failsOver: false
says: its Sentinels write into one file, find the same id there, and take one another for themselves
