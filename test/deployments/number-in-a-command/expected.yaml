master: r1
replicas: [r2]
sentinels: [s1, s2, s3]
says: "Caution: Docker Compose refuses the file: this value must be quoted to be a string"
