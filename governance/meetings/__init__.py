"""Meetings, agendas, papers, attendance, minutes and work programmes."""
