error: "let them end in"
