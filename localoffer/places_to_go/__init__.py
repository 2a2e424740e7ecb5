"""Places to go: parks, soft play, pools, museums and other days out."""
