error: the chart cache is not Bitnami's
master: redis
replicas: []
sentinels: []
