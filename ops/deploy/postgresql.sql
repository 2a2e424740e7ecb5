-- Create the database and its two roles. Run with psql as a superuser, with OWNER_PASSWORD in the environment.
-- The site's role owns no tables, so it cannot remove the audit triggers.
\set ON_ERROR_STOP on
\getenv owner_password OWNER_PASSWORD

-- The roles are kept when this is run again to make an empty database for a restore.
SELECT to_regrole('signpost_owner') IS NULL AS needs_roles \gset
\if :needs_roles
CREATE ROLE signpost_owner LOGIN PASSWORD :'owner_password';
CREATE ROLE signpost LOGIN;
\endif
CREATE DATABASE signpost OWNER signpost_owner TEMPLATE template0 ENCODING 'UTF8';

\connect signpost
ALTER DEFAULT PRIVILEGES FOR ROLE signpost_owner GRANT SELECT, INSERT, UPDATE, DELETE ON TABLES TO signpost;
ALTER DEFAULT PRIVILEGES FOR ROLE signpost_owner GRANT USAGE, SELECT ON SEQUENCES TO signpost;
