error: what /settings/first.conf says is not known here
