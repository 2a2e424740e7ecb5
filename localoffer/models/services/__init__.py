"""Listings: the Open Referral UK 3.0 service, plus Local Offer fields (the `send` object in the API)."""
