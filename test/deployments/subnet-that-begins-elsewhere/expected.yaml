error: "invalid subnet 10.20.30.0/16: it should be 10.20.0.0/16"
