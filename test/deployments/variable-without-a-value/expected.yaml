error: "MASTER_HOST has no value"
