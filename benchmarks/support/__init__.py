"""Sites and measurements that benchmarks and tests share."""
