error: "Can't open the log file: Permission denied"
