master: r1
replicas: [r2]
sentinels: [s1, s2, s3]
failsOver: false
says: "Nobody takes over when r1 dies: its Sentinels do not find one another: s1 announces port 26381, and listens on port 26379"
