"""The council area that the site serves: its postcodes, its neighbours and its place names."""
