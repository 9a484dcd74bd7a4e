CLI = docker exec cache redis-cli

.PHONY: status mark
status:
	docker compose ps
	@$(CLI) info memory | grep maxmemory_human

mark: status
	$(CLI) set mark $(VALUE)
