error: "could not simulate r1: its start command calls python3"
