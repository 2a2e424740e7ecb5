"""Sites for benchmarks and tests to run against."""
