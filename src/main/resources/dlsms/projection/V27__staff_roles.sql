-- The role that a user has in staff_branches, or in all branches: desk, analyst, manager or administrator.

ALTER TABLE users
    ADD COLUMN staff_role text NOT NULL DEFAULT '',
    ADD COLUMN staff_everywhere boolean NOT NULL DEFAULT false;

CREATE OR REPLACE VIEW public.users AS
SELECT id, student_id, name, staff, created_at, user_group, blocked, no_shows, paused_until_at, card, staff_branches,
       operator, email, language, messages, ends_at, paused_in, staff_everywhere,
       CASE WHEN staff_role = '' AND staff_branches <> '' THEN 'manager' ELSE staff_role END AS staff_role
FROM projection.users WHERE epoch = (SELECT epoch FROM projection.position);
