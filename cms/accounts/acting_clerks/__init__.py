"""Tell the monitoring officer when a partnership's clerk starts to act for another body and can read its exempt items.

No single action grants this. It follows from appointments, accounts, terms of reference and the date. So today's
acting clerks are compared with those in the ledger, after any of these changes and every night.
"""
