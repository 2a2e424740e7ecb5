"""Keep confidential addresses and personal contact details out of public text."""
