"""Overview and scrutiny: call-ins and recommendations."""
