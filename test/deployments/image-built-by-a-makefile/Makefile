WATCHER = shop/sentinel:5
SERVER := shop/server:5

build:
	docker image build -t $(WATCHER) watch/
	docker image build -t ${SERVER} serve/
