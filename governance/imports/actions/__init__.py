"""Write imported decisions and meetings."""
