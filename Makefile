# Run `make` to list the targets.

# The first supported Python, or else python3, so that its check can say what is needed.
PYTHON ?= $(shell for p in python3 python3.14 python3.13 python3.12 python3.11; do \
	$$p ops/check_python.py >/dev/null 2>&1 && echo $$p && exit; done; echo python3)
PORT ?= 8000
VENV := .venv
BIN := $(VENV)/bin
export PORT
# Without cached bytecode, every process would compile Django and Wagtail again.
unexport PYTHONDONTWRITEBYTECODE

.DEFAULT_GOAL := help
.PHONY: help bytecode setup run dev check docs screenshots bench bench-full cluster schema lock assets audit outdated coverage
.PHONY: test test-ci ci-sqlite ci-postgresql ci-cluster
.PHONY: test-all prove test-slow test-postgresql test-cluster test-machines test-package test-image

help: ## List the targets
	@awk -F ':.*## ' '/^[a-z-]+:.*## / {printf "make %-16s %s\n", $$1, $$2}' $(MAKEFILE_LIST)

$(VENV)/created: requirements.txt
	@if [ -e $(BIN)/python ]; then \
		$(BIN)/python ops/check_python.py || { echo "Delete .venv, which that Python made, then run this again."; exit 1; }; \
	elif command -v $(firstword $(PYTHON)) >/dev/null; then $(PYTHON) ops/check_python.py; \
	else echo "$(PYTHON) was not found. Install Python 3.11 to 3.14, then run this again."; exit 1; fi
	@test -x $(BIN)/pip || $(PYTHON) -m venv $(VENV)
	@touch $@

# The locked version of uv installs the rest, much faster than pip. It ignores pip's settings, such as a mirror, so pip
# takes over if it fails.
INSTALL := install --quiet --disable-pip-version-check --require-hashes
define install
	@sed -n '/^uv==/,/# via/p' requirements-dev.txt >$(VENV)/uv.txt
	@$(BIN)/pip $(INSTALL) -r $(VENV)/uv.txt && $(BIN)/uv pip $(INSTALL) --python $(VENV) $(1) || { \
		echo "Trying pip instead, which takes a few minutes longer."; $(BIN)/pip $(INSTALL) $(1); }
endef

$(VENV)/installed: $(VENV)/created
	@echo "Installing the Python packages into .venv."
	$(call install,-r requirements.txt)
	@touch $@

$(VENV)/installed-dev: $(VENV)/created requirements-dev.txt
	@echo "Installing the Python packages and development tools into .venv."
	$(call install,-r requirements.txt -r requirements-dev.txt)
	@$(BIN)/uv pip check --quiet --python $(VENV)
	@touch $(VENV)/installed $@

# `run` compiles Signpost on another core while its packages install.
bytecode:
	@-$(PYTHON) -m compileall -qq cms governance localoffer search signpost

setup: $(VENV)/installed ## Install into .venv

# A newcomer needs only one web process.
run: export WEB_WORKERS ?= 1
run: ## Install, set up, load the demo data once and serve it on PORT (8000)
	@echo "The first run installs Signpost and loads the demo. Later runs are quicker."
	@$(MAKE) --silent -j2 setup bytecode
	@echo "Setting up the site."
	@$(BIN)/python manage.py serve --demo --port $(PORT) --skip-checks

dev: setup ## Serve with DEBUG and reload
	@$(BIN)/python manage.py set_up
	DEBUG=1 $(BIN)/python manage.py runserver $(PORT)

PYTEST := $(BIN)/python -m pytest -n auto

test: $(VENV)/installed-dev ## Each feature's main path and privacy rule, and each group of users' main job
	$(PYTEST) -m "everyday and not cluster"

test-ci: $(VENV)/installed-dev ## What CI adds to test: other behaviour, browser journeys, PostgreSQL, a cluster and the package
	@$(MAKE) --no-print-directory -j2 ci-sqlite ci-postgresql ci-cluster test-package

test-all: test check ## Everything: also the rehearsal, stress tests, search evaluation, browser sweeps and repeats on PostgreSQL
	@$(MAKE) --no-print-directory prove

ci-sqlite: $(VENV)/installed-dev
	$(PYTEST) -m "ci and not cluster"

ci-postgresql: $(VENV)/installed-dev
	.ci/with-postgresql $(BIN)/python -m pytest -q -m "ci and not cluster"

ci-cluster: $(VENV)/installed-dev
	$(if $(TEST_SEARCH_URL),,$(PYTHON) -m ops.cluster 1) $(BIN)/python -m pytest -q -m "ci and cluster" tests/search/backends

test-slow: $(VENV)/installed-dev ## Every test on SQLite that test leaves out, and long property runs
	LONG_PROPERTY_RUNS=1 $(PYTEST) -m "(not everyday or hypothesis) and not cluster"

test-postgresql: $(VENV)/installed-dev ## The tests that depend on the database, on a temporary PostgreSQL
	.ci/with-postgresql $(PYTEST) -m "not cluster"

# Java's quick compiler alone is faster for a run this short.
ci-cluster test-cluster test-machines: export JAVA_TOOL_OPTIONS := -XX:TieredStopAtLevel=1
test-cluster: $(VENV)/installed-dev ## The tests that depend on the search backend, on TEST_SEARCH_URL or a temporary OpenSearch and Elasticsearch
	LONG_PROPERTY_RUNS=1 $(if $(TEST_SEARCH_URL),,$(PYTHON) -m ops.cluster 1) $(PYTEST) -m cluster tests/search tests/stress/test_cluster.py
	$(if $(TEST_SEARCH_URL),,$(PYTHON) -m ops.cluster --elasticsearch 1 $(BIN)/python -m pytest -m "cluster and not painless" \
		tests/search/backends/test_contract.py tests/search/backends/test_cluster.py)

test-machines: $(VENV)/installed-dev ## Two web machines that share a temporary PostgreSQL, a search cluster and folders
	$(if $(TEST_SEARCH_URL),,$(PYTHON) -m ops.cluster 1) .ci/with-postgresql $(BIN)/python -m pytest tests/stress/test_web_machines.py

test-package: $(VENV)/installed-dev ## Build the wheel, install it outside the checkout, then set up, serve and search the demo
	$(BIN)/python -m ops.check_package

test-image: $(VENV)/installed-dev ## Build the container image, serve the demo from it and replace the container (needs root, buildah and debootstrap)
	$(BIN)/python -m ops.check_image

# Two suites run at a time, longest first. Each gets half the cores: workers that share a core need about a tenth more
# processor time.
prove: export PYTEST_XDIST_AUTO_NUM_WORKERS ?= $(shell echo $$((($$(getconf _NPROCESSORS_ONLN) + 1) / 2)))
prove: $(VENV)/installed-dev ## What test-all adds to test. SKIP=test-image leaves that suite out
	@$(MAKE) --no-print-directory -j2 $(filter-out $(SKIP),test-postgresql test-slow test-image test-cluster test-package test-machines)

coverage: $(VENV)/installed-dev ## Report the lines that the first two tiers run on SQLite, in htmlcov/. TESTS names a folder
	$(PYTEST) -m "not release and not cluster" --cov --cov-report=html --cov-report=term:skip-covered $(TESTS)

audit: $(VENV)/installed-dev ## Check the locked packages for known vulnerabilities (needs the internet)
	$(BIN)/pip-audit --disable-pip --require-hashes -r requirements.txt

outdated: $(VENV)/installed-dev ## List the direct dependencies that have newer versions (needs the internet)
	@$(BIN)/pip list --outdated --format json --disable-pip-version-check | $(BIN)/python -m ops.list_outdated

check: $(VENV)/installed-dev docs ## Lint, types, migrations and the manual
	$(BIN)/ruff check .
	$(BIN)/ruff format --check .
	$(BIN)/mypy .
	$(BIN)/python manage.py makemigrations --check --dry-run

docs: $(VENV)/installed-dev ## Build the manual into site/, failing on any warning
	$(BIN)/zensical build --strict

screenshots: $(VENV)/installed-dev ## Remake the manual's images from the demo
	SCREENSHOTS=docs/images $(BIN)/python -m pytest tests/browser/manual_screenshots.py

WITH_CLUSTER = $(if $(shell command -v mvn),$(PYTHON) -m ops.cluster 1)
WITH_POSTGRESQL = $(if $(wildcard /usr/lib/postgresql/*/bin/initdb),.ci/with-postgresql)

bench: $(VENV)/installed-dev ## Time every page, download, job, import and export
	$(BIN)/python -m benchmarks.timings

bench-full: bench ## Also compare with the last release, and measure memory, load and the search engines
	$(BIN)/python -m benchmarks.paired
	$(BIN)/python -m benchmarks.memory --release
	$(WITH_POSTGRESQL) $(BIN)/python -m benchmarks.load
	$(WITH_CLUSTER) $(WITH_POSTGRESQL) $(BIN)/python -m benchmarks.search_engines

cluster: ## Run a local three-node search cluster until Ctrl-C (needs Java 17 and Maven)
	@exec $(PYTHON) -m ops.cluster 3

schema: $(VENV)/installed ## Regenerate the dump from which an empty SQLite database starts
	$(BIN)/python -m ops.dump_schema

# For the lock files' headers, which would otherwise record each run's upgrades.
lock: export UV_CUSTOM_COMPILE_COMMAND := make lock
LOCK = $(BIN)/uv pip compile --quiet --universal --no-strip-extras --python-version 3.11 --generate-hashes \
	$(if $(filter all,$(UPGRADE)),--upgrade,$(addprefix --upgrade-package=,$(UPGRADE)))
lock: $(VENV)/installed-dev ## Regenerate the lock files. UPGRADE="lxml urllib3" or UPGRADE=all takes newer versions
	$(LOCK) requirements.in -o requirements.txt
	$(LOCK) requirements-dev.in -o requirements-dev.txt

assets: ## Rebuild the committed CSS and JavaScript (needs Node)
	cd frontend && npm ci && npm run build
