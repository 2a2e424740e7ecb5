"""Code that a council uses only at launch. A live site needs none of it, and everyday code never imports it."""
