"""The signs of an erasure, which every app's forms must respect."""

# The marker stored in place of erased text.
ERASED = "[erased]"
# Every erasure is in Wagtail's logs, under an action such as "cms.erase_name".
ERASURE_ACTION_PART = ".erase"
