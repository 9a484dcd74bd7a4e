error: "the folder has no compose file: a and b below have one each"
