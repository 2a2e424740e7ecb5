"""The outline of a printable document, and its HTML, PDF and Word output."""
