error: "s1 does not start: the entry point, redis-server, comes before the command, and takes sh for its configuration file"
