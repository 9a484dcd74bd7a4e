error: "could not simulate r1: it uses python3"
