#!/bin/sh
set -e
echo "waiting for redis-server"
exec npx worker
