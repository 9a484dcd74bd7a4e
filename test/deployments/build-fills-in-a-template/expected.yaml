master: main
replicas: [copy]
sentinels: [watch]
quorum: 1
told: template.env is taken in its place
says: But Docker Compose starts nothing while shop/Dockerfile is missing
