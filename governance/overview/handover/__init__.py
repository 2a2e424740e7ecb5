"""Hand a leaver’s posts, seats and work to a successor."""
