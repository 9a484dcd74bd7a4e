error: "r1 does not start: Docker cannot publish a port at 10.7.0.2, an address of a container, which the host does not have"
