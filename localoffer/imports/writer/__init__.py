"""Write imported listings in batches, with history and an undo log."""
