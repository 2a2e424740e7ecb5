"""Keep accounts in step with posts and seats: invite their holders, link their accounts and deactivate leavers."""
