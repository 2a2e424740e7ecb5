"""Offline scripts that train the models in `search/data`. The running site never imports them.

They need the `training` extra: `pip install -e ".[training]"`.
"""
