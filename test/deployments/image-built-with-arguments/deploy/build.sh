#!/bin/sh
# from the folder above: deploy/build.sh 3
TAG=${1:-latest}
docker build -f server/Dockerfile --build-arg CONF="copy.conf" -t "shop/replica:$TAG" server || exit 1
docker build --build-arg 'CONF=main.conf' -t shop/master:$TAG server
docker build -t shop/sentinel:$TAG watch
