error: "could not simulate s1: its start command calls an unknown program"
