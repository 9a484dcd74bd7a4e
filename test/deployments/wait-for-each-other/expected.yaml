error: "the start of store never ends: it waits for watch:26379, whose own start waits for store: each waits for the other"
