error: "Notification script seems non existing or non executable"
