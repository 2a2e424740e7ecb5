# This image has not been built or run. See docs/operations/deploy.md.

FROM docker.io/library/python:3.11-slim-bookworm AS build
RUN python -m venv /opt/signpost/venv
WORKDIR /src
COPY requirements.txt .
RUN /opt/signpost/venv/bin/pip install --no-cache-dir --require-hashes -r requirements.txt
COPY . .
RUN /opt/signpost/venv/bin/pip install --no-cache-dir --no-deps .

FROM docker.io/library/python:3.11-slim-bookworm
# Pango, HarfBuzz and the fonts are for PDFs. Backups need pg_dump, which must be the server's major version.
RUN apt-get update \
    && apt-get install -y --no-install-recommends libpango-1.0-0 libpangoft2-1.0-0 libharfbuzz-subset0 \
        fonts-liberation fonts-dejavu-core fonts-noto-core fonts-noto-cjk fonts-noto-color-emoji \
        postgresql-client \
    && rm -rf /var/lib/apt/lists/* \
    && useradd --uid 10001 --home-dir /var/lib/signpost --shell /usr/sbin/nologin signpost \
    && install -d -o signpost -g signpost -m 700 /var/lib/signpost
COPY --from=build /opt/signpost/venv /opt/signpost/venv
ENV PATH=/opt/signpost/venv/bin:$PATH DATA_DIR=/var/lib/signpost PYTHONUNBUFFERED=1
USER 10001
WORKDIR /var/lib/signpost
VOLUME /var/lib/signpost
EXPOSE 8000
ENTRYPOINT ["signpost"]
# This starts a worker too. Run it with --stop-timeout 300, so that a job in progress can finish.
CMD ["serve", "--host", "0.0.0.0"]
