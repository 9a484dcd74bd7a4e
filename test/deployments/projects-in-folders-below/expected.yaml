error: "the folder has 2 deployments with Sentinels"
