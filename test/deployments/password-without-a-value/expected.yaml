error: "--requirepass has no value, so that Redis takes --masterauth for it"
