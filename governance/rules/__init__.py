"""Procedural rules such as quorum, voting, notice periods and approval routes. They never write."""
