docker-compose -f compose.yaml -f images.yaml build --parallel
docker stack deploy --compose-file compose.yaml shop
