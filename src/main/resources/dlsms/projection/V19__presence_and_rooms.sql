-- Proofs of presence, rooms with guests, and more rules for booking.

ALTER TABLE reservations
    ADD COLUMN proof       text,                            -- network, code, desk or gate
    ADD COLUMN uncounted   boolean NOT NULL DEFAULT false,  -- the user sat down, and limits leave that out
    ADD COLUMN reported_at timestamptz,                     -- the latest report that the seat is empty
    ADD COLUMN party       text;                            -- JSON: people, each guest's answer, approval

CREATE OR REPLACE VIEW public.reservations AS
SELECT id, user_id, seat_id, starts_at, ends_at, status, created_at, checked_in_at, release_at, first_id, proof,
       uncounted, reported_at, party::jsonb AS party
FROM projection.reservations WHERE epoch = (SELECT epoch FROM projection.position);

ALTER TABLE booking_rules
    ADD COLUMN first_day text,
    ADD COLUMN last_day text,
    ADD COLUMN explanation text NOT NULL DEFAULT '',
    ADD COLUMN slots text,
    ADD COLUMN length_step_minutes integer,
    ADD COLUMN reserve_before_minutes integer,
    ADD COLUMN cancel_before_minutes integer,
    ADD COLUMN only_for_now boolean,
    ADD COLUMN reservation_needed boolean,
    ADD COLUMN extend_within_minutes integer,
    ADD COLUMN extra_minutes integer,
    ADD COLUMN month_minutes_max integer,
    ADD COLUMN month_reservations_max integer,
    ADD COLUMN term_minutes_max integer,
    ADD COLUMN term_reservations_max integer,
    ADD COLUMN term_starts text,
    ADD COLUMN sitting_down_is_free boolean,
    ADD COLUMN mealtimes text,
    ADD COLUMN late_return_counts boolean,
    ADD COLUMN further_pause_days text,
    ADD COLUMN groups_only text,
    ADD COLUMN groups_excluded text,
    ADD COLUMN people_min integer,
    ADD COLUMN confirmations_min integer,
    ADD COLUMN confirm_minutes integer,
    ADD COLUMN approval_hours integer,
    ADD COLUMN presence text,
    ADD COLUMN networks text,
    ADD COLUMN presence_on_return boolean;

CREATE OR REPLACE VIEW public.booking_rules AS
SELECT id, branch, area, minutes_min, minutes_max, start_step_minutes, ahead_hours_max, open_reservations_max,
       seats_at_a_time_max, check_in_early_minutes, check_in_late_minutes, away_minutes, offer_minutes,
       ahead_days_max, ahead_from, day_minutes_max, day_reservations_max, meal_away_minutes, meal_from, meal_until,
       user_group, no_shows_max, no_show_days, pause_days, hold_minutes, week_minutes_max, week_reservations_max,
       first_day, last_day, explanation, slots, length_step_minutes, reserve_before_minutes, cancel_before_minutes,
       only_for_now, reservation_needed, extend_within_minutes, extra_minutes, month_minutes_max,
       month_reservations_max, term_minutes_max, term_reservations_max, term_starts, sitting_down_is_free, mealtimes,
       late_return_counts, further_pause_days, groups_only, groups_excluded, people_min, confirmations_min,
       confirm_minutes, approval_hours, presence, networks, presence_on_return
FROM projection.booking_rules WHERE epoch = (SELECT epoch FROM projection.position);
