error: "r1 does not start: it is to listen at 192.168.1.10"
