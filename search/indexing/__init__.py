"""Keep the index in step with the database, through a transactional outbox."""
