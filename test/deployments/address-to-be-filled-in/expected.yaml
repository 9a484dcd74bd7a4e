error: "write the address of the master there"
