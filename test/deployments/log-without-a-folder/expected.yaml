error: "Can't open the log file: No such file or directory"
