master: main
replicas: [copy-1, copy-2]
sentinels: [watch-1, watch-2, watch-3]
quorum: 2
told: "the simulation assumes a start with --scale watch=3"
says: "Caution: A plain docker compose up starts one of three Sentinels, but the quorum is 2"
