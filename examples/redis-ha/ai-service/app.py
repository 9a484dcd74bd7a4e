"""Writes a counter to the master and reads it from a replica, once a second."""
import os
import time

from redis import Redis, RedisError
from redis.sentinel import Sentinel

env = os.environ
login = {"password": env["REDIS_PASSWORD"], "db": int(env["REDIS_DB"])}

if env.get("REDIS_SENTINEL_ENABLED") == "true":
    addresses = [address.rsplit(":", 1) for address in env["REDIS_SENTINEL_HOSTS"].split(",")]
    sentinel = Sentinel([(host, int(port)) for host, port in addresses], socket_timeout=0.5, **login)
    master = sentinel.master_for(env["REDIS_SENTINEL_MASTER_NAME"], socket_timeout=5, **login)
    replica = sentinel.slave_for(env["REDIS_SENTINEL_MASTER_NAME"], socket_timeout=5, **login)
else:
    master = replica = Redis(env["REDIS_HOST"], int(env["REDIS_PORT"]), socket_timeout=5, **login)

while True:
    try:
        print("wrote", master.incr("requests"), "read", replica.get("requests"))
    except RedisError as error:
        print("failed:", error)
    time.sleep(1)
