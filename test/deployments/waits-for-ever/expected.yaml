error: "the start of store never ends: it waits for store-zero:6379, and no container of this project has that name"
