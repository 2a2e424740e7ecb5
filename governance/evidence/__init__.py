"""The evidence behind priorities: JSNA findings, self-evaluation judgements and national documents."""
