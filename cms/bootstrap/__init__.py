"""Everything that `signpost set_up` creates for an empty site."""
