"""Run, plan, apply and undo an import."""
