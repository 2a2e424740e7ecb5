"""Code that joins two apps, so that neither has to import the other."""
