"""The sources of papers that Signpost writes, and what happens to a paper when one is made private."""
