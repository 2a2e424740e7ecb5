# Each command, with any subcommand, and its flags.
commands:
  add_starter_pages: []
  appoint: [--body, --post]
  backup: []
  briefing_note: [--output]
  bring_into_force: []
  check_links: []
  clearsessions: []
  crisis_contacts: [--confirmed-by]
  demo: []
  export_guides: []
  import_decisions: [--dry-run]
  import_guides: []
  import_indicator: [--indicator, --column, --where, --unit, --published-on, --dry-run]
  import_meeting: [--body, --dry-run]
  import_schools: [--dry-run]
  import_services: [--source, --accept-suggestions, --dry-run]
  import_site: [--parent]
  import_word: [--parent]
  inspection_pack: [--output, --as-at]
  ledger checkpoint: [--mail-to]
  ledger cosign: []
  ledger export: []
  ledger key: []
  ledger verify: []
  maintain_listings: []
  migrate: []
  process_bounces: [--mailbox]
  publish_scheduled: []
  recover_account: [--password, --second-factor]
  remind: []
  report_acting_clerks: []
  restore: []
  retention: []
  search check: []
  search evaluate: []
  search postcodes: []
  search rebuild: []
  search sync: []
  send_safeguarding_reminders: []
  send_webhooks: [--queue]
  serve: [--no-worker, --set-up, --host, --port, --workers, --threads]
  set_up: [--area, --area-name, --admin-email, --places, --accept-lost-files]
  shell: []
  worker: [--once]

verifier_flags: [--checkpoint, --record, --text, --extends, --key]

make_targets: [bench, bench-full, cluster, dev, docs, run, setup, test, test-cluster, test-machines]

settings: [
  SITE_URL, ALLOWED_HOSTS, PORT, WEB_WORKERS, TRUSTED_PROXIES, PAGE_CACHE, TASKS, DATA_DIR, LOCAL_DIR, DATABASE_URL,
  BACKUP_DIR, BACKUP_KEEP, EMAIL_URL, MAIL_FROM, OPERATOR_EMAIL, EMAIL_BACKEND, EMAIL_BACKEND_SETTINGS,
  BOUNCE_MAILBOX_URL, BOUNCE_TENANT_ID, BOUNCE_CLIENT_ID, BOUNCE_CLIENT_SECRET, SECRET_KEY, SECRET_KEY_FALLBACKS,
  OPAQUE_ID_KEY, OIDC_ISSUER, OIDC_CLIENT_ID, OIDC_CLIENT_SECRET, OIDC_NAME, OIDC_TRUST_SECOND_FACTOR, SEARCH_URL,
  SEARCH_INDEX, SEARCH_API_KEY, SEARCH_CA_FILE, SEARCH_AUTO_REFRESH, MAP_TILE_URL, MAP_ATTRIBUTION, CHECKPOINT_ORIGIN,
  CHECKPOINT_KEY, CHECKPOINT_PARTNER_KEYS, CHECKPOINT_MAIL_TO, DEBUG, TODAY
]

# The variables that a deployment file reads instead of Django.
deployment_settings:
  compose.yaml: [POSTGRES_PASSWORD, POSTGRES_VERSION, POSTGRES_VOLUME]
  ops/deploy/signpost: [SIGNPOST_CONFIG]

# Each JSON API and the fields of its response on the demo. "a.b" is the field b of the object or list a.
json:
  /local-offer/search.json?q=swimming&age=9&day=saturday: [
    query, total, page, pages, facets.day, facets.need, relaxations.without, relaxations.url, results.id, results.kind,
    results.title, results.summary, results.url, results.lacks
  ]
  /local-offer/search.json?q=I+want+to+kill+myself: [
    urgent.level, urgent.theme, urgent.title, urgent.instruction, urgent.contacts
  ]
  /local-offer/search.json?q=swimming+on+saturday&without=day:saturday: [total, results.id]
  /local-offer/search/openapi.json: [openapi, paths]
  /local-offer/search/suggestions.json?q=swim: [query, suggestions.text, suggestions.kind]
  /local-offer/services/quiet-swim-with-hoist-and-pool-lift/similar.json: [results]
  /local-offer/schools.json?type=special&phase=primary: [
    total, results.urn, results.name, results.type, results.needs, results.places, results.url
  ]
  /local-offer/schools.json?age=9&need=autism: [total, results]
  /api/oruk/v3: [version, profile, openapi_url, send.schema_url]
  /api/oruk/v3/openapi.json: [openapi, paths]
  /api/oruk/v3/send.schema.json: [properties]
  /api/oruk/v3/services?modified_after=2020-01-01T00:00:00Z: [
    total_items, total_pages, page_number, contents.id, contents.name, contents.description, contents.status,
    contents.last_modified, contents.fees, contents.cost_options, contents.wait_time, contents.schedules, contents.send
  ]
  /api/oruk/v3/services?minimal=true: [contents.id]
  /local-offer/vocabularies/need.jsonld: ["@context.skos", "@graph.prefLabel", "@graph.notation"]
  /local-offer/vocabularies/topic.jsonld: ["@graph.prefLabel"]
  /local-offer/vocabularies/access.jsonld: ["@graph.prefLabel"]
  /local-offer/vocabularies/language.jsonld: ["@graph.prefLabel"]
  /decisions.json: [
    total, page, pages, decisions.id, decisions.title, decisions.body, decisions.outcome, decisions.meeting_date,
    decisions.fingerprint, decisions.record, decisions.page_url, in_part.id, in_part.ground
  ]
  /plan/indicators/ehc-plans.json: [slug, title, unit, source, readings.area, readings.period, readings.value]
  /health/live: [status]
  /health/ready: [status, parts]

# The other feeds and downloads, with their media types.
files:
  /news.atom: application/atom+xml
  /local-offer/changes.atom: application/atom+xml
  /local-offer/search.atom?q=swimming: application/atom+xml
  /sitemap.xml: application/xml
  /plan/indicators/ehc-plans.csv: text/csv
  /decisions/verify.py: text/x-python
  /help-now/: text/html

# Each CSV download and its columns.
csv:
  /plan/indicators/ehc-plans.csv: [area_code, area_name, period, value, symbol, unit, source, release, kind]
