"""The repairs that `set_up` makes to data from earlier releases. `run.py` lists them.

They need application code, which a migration may not import.
"""
