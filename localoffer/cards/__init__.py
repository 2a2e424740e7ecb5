"""The card that presents a listing, a guide or a session, on whichever page it appears."""
