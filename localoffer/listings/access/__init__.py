"""Suggest access, booking, spaces and referral from listings’ text. Suggestions are worked out when needed, and private."""
