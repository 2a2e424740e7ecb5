"""Pages for browsing: topics, ages, the section for young people and the glossary. Also promoted results."""
