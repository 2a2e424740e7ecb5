"""The paragraphs that Signpost writes for a briefing note. Generate them inside `as_the_public()`."""
