error: "HOST has no value: write HOST=... into .env"
