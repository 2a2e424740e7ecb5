"""An edition's own pages, for officers and for the public. They show what every feature holds about it."""
