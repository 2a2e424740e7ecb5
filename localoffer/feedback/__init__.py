"""Comments from the public: submission, safeguarding, moderation and responses."""
