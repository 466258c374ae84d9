-- An erasure and "My data" find a person's rows in the audit log by these indexes.

-- The user whom a row's record belongs to. Accounts are recognized by their field "staff".
CREATE FUNCTION owner_of(before jsonb, after jsonb) RETURNS integer LANGUAGE sql IMMUTABLE PARALLEL SAFE
RETURN (coalesce(after, before)->>CASE WHEN jsonb_exists(coalesce(after, before), 'staff')
    THEN 'id' ELSE 'user_id' END)::integer;

-- A room's guests, keyed by their user numbers.
CREATE FUNCTION guests_of(before jsonb, after jsonb) RETURNS jsonb LANGUAGE sql IMMUTABLE PARALLEL SAFE
RETURN (coalesce(after, before)->>'party')::jsonb->'guests';

CREATE INDEX audit_log_owners ON audit_log (owner_of(before, after), cluster, log_index, ordinal);
CREATE INDEX audit_log_actors ON audit_log (actor_user_id, cluster, log_index, ordinal);
CREATE INDEX audit_log_guests ON audit_log USING gin (guests_of(before, after)) WITH (fastupdate = off)
WHERE guests_of(before, after) IS NOT NULL;

-- The planner needs statistics of the new expressions. Those of an empty table would mislead it.
DO $$ BEGIN IF EXISTS (SELECT FROM audit_log) THEN ANALYZE audit_log; END IF; END $$;

-- Erasures that have more rows than one transaction changes.
CREATE TABLE pending_erasures (
    cluster      integer NOT NULL,
    user_id      integer NOT NULL,
    erased_index bigint,  -- the user's rows up to this log index are done; null if none is
    PRIMARY KEY (cluster, user_id)
);
