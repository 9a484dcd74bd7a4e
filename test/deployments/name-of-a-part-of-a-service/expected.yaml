error: "redis is not a Redis node of this deployment"
