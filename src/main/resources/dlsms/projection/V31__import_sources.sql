-- The booking's id in the system from which the reservation was imported. Empty if the file had none.
ALTER TABLE reservations ADD COLUMN source_id text;

CREATE OR REPLACE VIEW public.reservations AS
SELECT id, user_id, seat_id, starts_at, ends_at, status, created_at, checked_in_at, release_at, first_id, proof,
       uncounted, reported_at, party::jsonb AS party, continued, series_id, interrupted, extensions, no_check_in,
       seat_problem, source_id
FROM projection.reservations WHERE epoch = (SELECT epoch FROM projection.position);
