"""The steps from request parameters to results: spelling, filters, ranking and explanations."""
