-- Open reports of seats, the counted part of extended reservations, and the requested times of shortened draw entries.

ALTER TABLE seats
    ADD COLUMN report text,
    ADD COLUMN reported_until timestamptz;

CREATE OR REPLACE VIEW public.seats AS
SELECT id, branch, area, has_power, has_monitor, maintenance, label, features, people, closed_from, closed_until,
       closed_reason, plan_x, plan_y, retired, note, report, reported_until
FROM projection.seats WHERE epoch = (SELECT epoch FROM projection.position);

ALTER TABLE reservations ADD COLUMN counted_from timestamptz;

CREATE OR REPLACE VIEW public.reservations AS
SELECT id, user_id, seat_id, starts_at, ends_at, status, created_at, checked_in_at, release_at, first_id, proof,
       uncounted, reported_at, party::jsonb AS party, continued, series_id, interrupted, extensions, no_check_in,
       seat_problem, source_id, counted_from
FROM projection.reservations WHERE epoch = (SELECT epoch FROM projection.position);

-- Local times, without a time zone.
ALTER TABLE draw_entries
    ADD COLUMN requested_from text,
    ADD COLUMN requested_until text;

CREATE OR REPLACE VIEW public.draw_entries AS
SELECT id, user_id, branch, starts_at, ends_at, preferences, people,
       string_to_array(weekdays, ' ')::integer[] AS weekdays, stopped, requested_from::timestamp,
       requested_until::timestamp
FROM projection.draw_entries WHERE epoch = (SELECT epoch FROM projection.position);
