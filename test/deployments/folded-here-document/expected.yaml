error: folded
