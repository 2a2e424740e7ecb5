"""The parts of the Word writer. Import them lazily, because python-docx is slow to load."""
