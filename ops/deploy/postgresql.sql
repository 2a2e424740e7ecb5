-- Create the database and its two roles. Run with psql as a superuser, with OWNER_PASSWORD in the environment.
-- The site's role owns no tables, so it cannot remove the audit triggers.
\set ON_ERROR_STOP on
\getenv owner_password OWNER_PASSWORD

CREATE ROLE signpost_owner LOGIN PASSWORD :'owner_password';
CREATE ROLE signpost LOGIN;
CREATE DATABASE signpost OWNER signpost_owner TEMPLATE template0 ENCODING 'UTF8';

\connect signpost
ALTER DEFAULT PRIVILEGES FOR ROLE signpost_owner GRANT SELECT, INSERT, UPDATE, DELETE ON TABLES TO signpost;
ALTER DEFAULT PRIVILEGES FOR ROLE signpost_owner GRANT USAGE, SELECT ON SEQUENCES TO signpost;
