master: main
replicas: [copy]
sentinels: [watch]
told: redis/sentinel/Dockerfile says
