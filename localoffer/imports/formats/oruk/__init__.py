"""Map Open Referral UK 3.0 services, including HSDS 3.0 fields and Signpost's `send` extension."""
