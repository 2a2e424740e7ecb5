"""Pages for browsing: topics, the page for young people and the glossary."""
