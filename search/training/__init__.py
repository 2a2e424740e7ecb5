"""Offline scripts that train the models in `search/data`. The running site never imports them."""
