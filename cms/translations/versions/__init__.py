"""Easy Reads and translations of a strategy or plan. Each is a standard page that belongs to one edition."""
