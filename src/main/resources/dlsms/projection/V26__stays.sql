-- A move or an undo continues a stay with a new reservation. Reports count a stay once, with its last reservation.

ALTER TABLE reservations ADD COLUMN continued boolean NOT NULL DEFAULT false;

CREATE OR REPLACE VIEW public.reservations AS
SELECT id, user_id, seat_id, starts_at, ends_at, status, created_at, checked_in_at, release_at, first_id, proof,
       uncounted, reported_at, party::jsonb AS party, continued
FROM projection.reservations WHERE epoch = (SELECT epoch FROM projection.position);

CREATE OR REPLACE VIEW public.report_no_shows AS
SELECT date_trunc('week', r.starts_at, 'UTC') AS week, s.branch,
       count(*) FILTER (WHERE r.status IN ('CHECKED_IN', 'COMPLETED')) AS kept,
       count(*) FILTER (WHERE r.status = 'NO_SHOW') AS no_shows,
       count(*) FILTER (WHERE r.status = 'CANCELLED') AS cancelled,
       round(100.0 * count(*) FILTER (WHERE r.status = 'NO_SHOW')
           / nullif(count(*) FILTER (WHERE r.status IN ('CHECKED_IN', 'COMPLETED', 'NO_SHOW')), 0), 1) AS percent
FROM public.reservations r JOIN public.seats s ON s.id = r.seat_id
WHERE NOT r.continued
GROUP BY 1, 2;
