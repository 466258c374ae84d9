-- A move or an undo continues a stay with a new reservation. Reports count a stay once, with its last reservation.

ALTER TABLE reservations ADD COLUMN continued boolean NOT NULL DEFAULT false;
ALTER TABLE reservations ADD COLUMN series_id integer;

-- Whether a closure shortened or ended the reservation.
ALTER TABLE reservations ADD COLUMN interrupted boolean NOT NULL DEFAULT false;

ALTER TABLE reservations
    ADD COLUMN extensions integer NOT NULL DEFAULT 0,
    ADD COLUMN no_check_in boolean NOT NULL DEFAULT false,
    ADD COLUMN seat_problem text;

-- The branches and areas in which a user has had a suspension that applies only there.
ALTER TABLE users ADD COLUMN paused_in text NOT NULL DEFAULT '';

CREATE OR REPLACE VIEW public.users AS
SELECT id, student_id, name, staff, created_at, user_group, blocked, no_shows, paused_until_at, card, staff_branches,
       operator, email, language, messages, ends_at, paused_in
FROM projection.users WHERE epoch = (SELECT epoch FROM projection.position);

-- A seat's closures after the first, one per line: start/end and the reason.
ALTER TABLE seats ADD COLUMN more_closures text NOT NULL DEFAULT '';

CREATE OR REPLACE VIEW public.reservations AS
SELECT id, user_id, seat_id, starts_at, ends_at, status, created_at, checked_in_at, release_at, first_id, proof,
       uncounted, reported_at, party::jsonb AS party, continued, series_id, interrupted, extensions, no_check_in,
       seat_problem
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

-- The booking rules of level 3.

ALTER TABLE booking_rules
    ADD COLUMN gap_minutes integer,
    ADD COLUMN reserve_before_days integer,
    ADD COLUMN week_start integer,
    ADD COLUMN late_cancel_counts boolean,
    ADD COLUMN leaving_counts boolean,
    ADD COLUMN no_check_in boolean,
    ADD COLUMN extensions_max integer,
    ADD COLUMN pause_only_here boolean,
    ADD COLUMN no_shows_use_quota boolean,
    ADD COLUMN limits_for_guests boolean;

CREATE OR REPLACE VIEW public.booking_rules AS
SELECT id, branch, area, minutes_min, minutes_max, start_step_minutes, ahead_hours_max, open_reservations_max,
       seats_at_a_time_max, check_in_early_minutes, check_in_late_minutes, away_minutes, offer_minutes,
       ahead_days_max, ahead_from, day_minutes_max, day_reservations_max, meal_away_minutes, meal_from, meal_until,
       user_group, no_shows_max, no_show_days, pause_days, hold_minutes, week_minutes_max, week_reservations_max,
       first_day, last_day, explanation, slots, length_step_minutes, reserve_before_minutes, cancel_before_minutes,
       only_for_now, reservation_needed, extend_within_minutes, extra_minutes, month_minutes_max,
       month_reservations_max, term_minutes_max, term_reservations_max, term_starts, sitting_down_is_free, mealtimes,
       late_return_counts, further_pause_days, groups_only, groups_excluded, people_min, confirmations_min,
       confirm_minutes, approval_hours, presence, networks, presence_on_return, gap_minutes, reserve_before_days,
       week_start, late_cancel_counts, leaving_counts, no_check_in, extensions_max, pause_only_here, no_shows_use_quota,
       limits_for_guests
FROM projection.booking_rules WHERE epoch = (SELECT epoch FROM projection.position);
