error: "watch has no image: WATCH_IMAGE has no value"
