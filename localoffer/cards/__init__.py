"""The card that presents a listing, a guide or a session. Pages choose what to show, and only this package builds it."""
