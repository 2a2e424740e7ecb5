"""Background work: scheduled jobs, the task queue and the worker that runs both."""
