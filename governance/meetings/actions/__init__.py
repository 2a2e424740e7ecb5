"""Schedule and hold meetings, and maintain their agendas, papers and minutes."""
