master: lab-6379
replicas: [lab-6380]
sentinels: [lab-26379, lab-26380, lab-26381]
failsOver: true
says: all nodes and all Sentinels are in one container, lab
