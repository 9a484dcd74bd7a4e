error: "Can't resolve instance hostname"
