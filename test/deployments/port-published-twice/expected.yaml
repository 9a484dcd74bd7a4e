error: "r2 does not start: port 6379 of the host is taken by r1"
