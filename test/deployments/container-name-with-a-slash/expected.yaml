error: "r1 does not start: Docker refuses the name of its container"
