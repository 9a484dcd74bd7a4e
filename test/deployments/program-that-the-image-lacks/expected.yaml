error: "r1 ends at once: the image redis:7.2 has no program cache-server"
