"""Import the listings spreadsheet that editors downloaded and changed. Start with `spreadsheet.read_spreadsheet`."""
