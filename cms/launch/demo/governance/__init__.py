"""Demo boards, meetings, documents and decisions."""
