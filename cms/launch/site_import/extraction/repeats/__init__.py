"""Text that is still repeated once the theme has gone, which the editor keeps or drops."""
