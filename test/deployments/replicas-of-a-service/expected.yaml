master: redis
replicas: [replica-1, replica-2, replica-3]
sentinels: [sentinel-1, sentinel-2, sentinel-3]
