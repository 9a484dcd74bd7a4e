WATCHERS = 3
up:
	docker-compose up -d --scale watch=$(WATCHERS)
