"""Map the columns and rows of any table to services. `csv_table` reads the file."""
