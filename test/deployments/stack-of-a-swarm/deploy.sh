#!/bin/sh
docker stack deploy --compose-file stack.yaml shop
