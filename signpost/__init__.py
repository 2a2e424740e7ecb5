"""Code that several apps share. It has no models and imports none of the apps."""
