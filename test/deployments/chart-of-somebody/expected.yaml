error: values of the chart cache
master: redis
replicas: []
sentinels: []
