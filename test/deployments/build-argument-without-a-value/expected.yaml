error: "MASTER has no value: write MASTER=... into .env"
