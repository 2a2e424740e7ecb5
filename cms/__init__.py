"""The Django project: settings, URLs, accounts, ordinary pages, and the code that joins the other apps."""
