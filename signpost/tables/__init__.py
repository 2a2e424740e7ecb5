"""Read a table from a CSV file or an Excel workbook, one row at a time. Start with `reader.open_table`."""
