error: "the start of r1 calls python3, and what that does is not known here"
