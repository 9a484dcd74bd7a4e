error: what the image of redis and sentinel starts is not known
master: redis
replicas: []
sentinels: []
