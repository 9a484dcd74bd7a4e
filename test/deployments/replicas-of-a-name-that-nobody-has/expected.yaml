master: shop-a
replicas: []
sentinels: [s1, s2, s3]
failsOver: false
