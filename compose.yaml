# This file has not been run. See docs/operations/deploy.md.
name: signpost

x-signpost: &signpost
  build:
    context: .
    dockerfile: Containerfile
  env_file: .env
  environment:
    DATA_DIR: /var/lib/signpost
    DATABASE_URL: postgres://signpost:${POSTGRES_PASSWORD:?Set POSTGRES_PASSWORD in .env}@database/signpost
    PORT: "8000"
    # A reverse proxy on the host connects from the network's gateway.
    TRUSTED_PROXIES: 172.30.80.1
  volumes:
    - data:/var/lib/signpost
  depends_on:
    database:
      condition: service_healthy
  restart: unless-stopped
  init: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]

services:
  web:
    <<: *signpost
    command: [serve, --host, 0.0.0.0, --no-worker]
    ports:
      - 127.0.0.1:8000:8000
    stop_grace_period: 1m
    healthcheck:
      test: [CMD, python, -c, "import urllib.request; urllib.request.urlopen('http://127.0.0.1:8000/health/ready')"]
      start_period: 1m

  worker:
    <<: *signpost
    command: [worker]
    stop_grace_period: 5m

  database:
    image: docker.io/library/postgres:15
    environment:
      POSTGRES_USER: signpost
      POSTGRES_PASSWORD: ${POSTGRES_PASSWORD:?Set POSTGRES_PASSWORD in .env}
    volumes:
      - database:/var/lib/postgresql/data
    healthcheck:
      test: [CMD, pg_isready, --host=127.0.0.1, --username=signpost]
      interval: 5s
      retries: 12
    restart: unless-stopped

networks:
  default:
    ipam:
      config:
        - subnet: 172.30.80.0/24
          gateway: 172.30.80.1

volumes:
  data:
  database:
