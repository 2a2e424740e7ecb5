"""The guides and other pages that come with Signpost, and their upkeep. `cms.launch.starter_pages` adds them."""
