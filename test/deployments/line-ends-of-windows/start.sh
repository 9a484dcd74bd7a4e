#!/bin/sh
exec redis-server --port 6379
