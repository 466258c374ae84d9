-- A move or an undo continues a stay with a new reservation. Reports count a stay once, with its last reservation.

ALTER TABLE reservations ADD COLUMN continued boolean NOT NULL DEFAULT false;

CREATE OR REPLACE VIEW public.reservations AS
SELECT id, user_id, seat_id, starts_at, ends_at, status, created_at, checked_in_at, release_at, first_id, proof,
       uncounted, reported_at, party::jsonb AS party, continued
FROM projection.reservations WHERE epoch = (SELECT epoch FROM projection.position);

-- A reservation that was cancelled after its check-in counts as kept.
CREATE OR REPLACE VIEW public.report_no_shows AS
SELECT date_trunc('week', r.starts_at, 'UTC') AS week, s.branch,
       count(*) FILTER (WHERE k.kept) AS kept,
       count(*) FILTER (WHERE r.status = 'NO_SHOW') AS no_shows,
       count(*) FILTER (WHERE r.status = 'CANCELLED' AND NOT k.kept) AS cancelled,
       round(100.0 * count(*) FILTER (WHERE r.status = 'NO_SHOW')
           / nullif(count(*) FILTER (WHERE k.kept OR r.status = 'NO_SHOW'), 0), 1) AS percent
FROM public.reservations r JOIN public.seats s ON s.id = r.seat_id,
     LATERAL (SELECT r.status IN ('CHECKED_IN', 'COMPLETED') OR r.checked_in_at IS NOT NULL AS kept) k
WHERE NOT r.continued
GROUP BY 1, 2;

CREATE OR REPLACE VIEW public.report_seat_use AS
SELECT s.id AS seat_id, s.branch, s.area, (r.starts_at AT TIME ZONE 'UTC')::date AS day,
       count(*) FILTER (WHERE NOT r.continued) AS reservations,
       count(*) FILTER (WHERE r.status = 'NO_SHOW') AS no_shows,
       round(coalesce(sum(extract(epoch FROM r.ends_at - r.starts_at) / 3600)
           FILTER (WHERE r.status IN ('CONFIRMED', 'CHECKED_IN', 'COMPLETED')), 0), 2) AS hours
FROM public.reservations r JOIN public.seats s ON s.id = r.seat_id
GROUP BY s.id, s.branch, s.area, day;
