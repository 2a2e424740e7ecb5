"""What's on: activities by date, as a page and a calendar."""
