"""The statutory annual report and short breaks statement."""
