"""Read services from Open Referral UK and Outpost feeds over HTTP."""
