"""The Local Offer: a directory of services and activities, with guides for families."""
