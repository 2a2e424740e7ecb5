"""Read Word files. `reader.read_word()` is the entry point; import it lazily, because its libraries are large."""
