"""Writes through a failover with redis-py. The argument is the line that `serve --json` prints."""
import json
import sys
import time
import urllib.request

import redis

served = json.loads(sys.argv[1])
sentinel = redis.Sentinel([(each["host"], each["port"]) for each in served["sentinels"]])
master = sentinel.master_for(served["masterName"], password="odoo19_redis_pass")
increment = master.register_script("return redis.call('incr', KEYS[1])")

before = sentinel.discover_master(served["masterName"])
increment(keys=["n"])
master.wait(2, 0)
urllib.request.build_opener(urllib.request.ProxyHandler({})).open(served["control"] + "/inject", b'{"kill": "@master"}')
while True:
    try:
        count = increment(keys=["n"])
        break
    except redis.RedisError:
        time.sleep(0.02)
print(json.dumps({"before": before[1], "after": sentinel.discover_master(served["masterName"])[1], "count": count}))
