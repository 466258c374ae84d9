-- Accounts end, and erased ones leave the table of users. Their reservations stay under their numbers.

ALTER TABLE users ADD COLUMN ends_at timestamptz;  -- null: no end is announced

CREATE OR REPLACE VIEW public.users AS
SELECT id, student_id, name, staff, created_at, user_group, blocked, no_shows, paused_until_at, card, staff_branches,
       operator, email, language, messages, ends_at
FROM projection.users WHERE epoch = (SELECT epoch FROM projection.position);

CREATE OR REPLACE VIEW public.report_user_history AS
SELECT r.user_id, coalesce(u.student_id, 'erased-' || r.user_id) AS student_id, coalesce(u.name, '') AS name,
       r.id AS reservation_id, s.branch, s.area, r.seat_id,
       r.starts_at, r.ends_at, r.status, r.created_at, r.checked_in_at
FROM public.reservations r
LEFT JOIN public.users u ON u.id = r.user_id
LEFT JOIN public.seats s ON s.id = r.seat_id;
