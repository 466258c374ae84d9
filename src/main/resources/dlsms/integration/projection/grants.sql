-- Runs after views.sql, in the same transaction. GRANT ... ON ALL TABLES covers only existing views, so this script
-- extends it: a role that may read all of our other views gets those on which nothing was ever granted or revoked.
DO $$
DECLARE
    missing record;
BEGIN
    FOR missing IN
        WITH views AS (
            SELECT DISTINCT ON (v.oid) v.oid, v.relname, v.relowner, v.relacl
            FROM pg_class v
                JOIN pg_rewrite r ON r.ev_class = v.oid
                JOIN pg_depend d ON d.classid = 'pg_rewrite'::regclass AND d.objid = r.oid
            WHERE v.relnamespace = 'public'::regnamespace AND pg_has_role(v.relowner, 'USAGE')
                AND d.refclassid = 'pg_class'::regclass AND d.refobjid = 'projection.position'::regclass
        ), required AS (
            -- The views of V1 always count, so that a grant on a few views is not taken for a grant on all.
            SELECT * FROM views
            WHERE relacl IS NOT NULL OR relname IN (
                'projection', 'users', 'branches', 'areas', 'seats', 'reservations', 'waitlist', 'notifications',
                'audit_log')
        ), readers AS (
            SELECT grantee FROM required, aclexplode(relacl)
            WHERE privilege_type = 'SELECT' AND grantee <> relowner
            GROUP BY grantee HAVING count(DISTINCT oid) = (SELECT count(*) FROM required)
        )
        SELECT relname, CASE grantee WHEN 0 THEN 'PUBLIC' ELSE grantee::regrole::text END AS reader
        FROM views, readers WHERE relacl IS NULL
    LOOP
        EXECUTE format('GRANT SELECT ON public.%I TO %s', missing.relname, missing.reader);
    END LOOP;
END
$$;
