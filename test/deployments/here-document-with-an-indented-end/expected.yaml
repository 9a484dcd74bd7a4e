error: blanks stand before EOF
