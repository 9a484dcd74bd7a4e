error: "the start of s1 calls watcher, and what that does is not known here"
