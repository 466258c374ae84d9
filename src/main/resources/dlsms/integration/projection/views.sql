-- The current definition of every view. ViewUpdateCallback runs this script with the newest migration, so a change
-- here takes effect only together with a new migration, which may consist of a comment.
-- Add columns only at the end, and never drop a view: its grants and the operator's own views depend on it.

CREATE OR REPLACE VIEW public.projection AS
SELECT c.cluster_id, p.applied_index, p.applied_at, p.epoch, p.rebuild_wanted, p.rebuilding, p.updated_at
FROM projection.position p JOIN projection.clusters c ON c.number = p.cluster;

CREATE OR REPLACE VIEW public.users AS
SELECT id, student_id, name, staff, created_at, user_group, blocked, no_shows, paused_until_at, card, staff_branches,
       operator, email, language, messages, ends_at, paused_in, staff_everywhere,
       CASE WHEN staff_role = '' AND staff_branches <> '' THEN 'manager' ELSE staff_role END AS staff_role,
       -- as in User.effectiveRoleName
       CASE WHEN staff THEN 'staff' WHEN operator THEN 'operator' WHEN staff_role <> '' THEN staff_role
            WHEN staff_branches <> '' THEN 'manager' ELSE 'student' END AS effective_role,
       array_remove(array_prepend(user_group, string_to_array(more_groups, chr(10))), '') AS user_groups,
       blocked_until_at
FROM projection.users WHERE epoch = (SELECT epoch FROM projection.position);

CREATE OR REPLACE VIEW public.branches AS
SELECT branch FROM projection.branches WHERE epoch = (SELECT epoch FROM projection.position);

CREATE OR REPLACE VIEW public.areas AS
SELECT branch, area FROM projection.areas WHERE epoch = (SELECT epoch FROM projection.position);

CREATE OR REPLACE VIEW public.seats AS
SELECT id, branch, area, has_power, has_monitor, maintenance, label, features, people, closed_from, closed_until,
       closed_reason, plan_x, plan_y, retired, note, report, reported_until
FROM projection.seats WHERE epoch = (SELECT epoch FROM projection.position);

CREATE OR REPLACE VIEW public.reservations AS
SELECT id, user_id, seat_id, starts_at, ends_at, status, created_at, checked_in_at, release_at, first_id, proof,
       uncounted, reported_at, party::jsonb AS party, continued, series_id, interrupted, extensions, no_check_in,
       seat_problem, source_id, counted_from
FROM projection.reservations WHERE epoch = (SELECT epoch FROM projection.position);

CREATE OR REPLACE VIEW public.waitlist AS
SELECT id, user_id, seat_id, branch, desired_at, created_at, notified_at, offered_seat_id, offer_over_at, offer_held,
       desired_until, area
FROM projection.waitlist WHERE epoch = (SELECT epoch FROM projection.position);

-- During a rebuild, notifications and the audit log are ahead of the tables. Those rows are hidden until it ends.
CREATE OR REPLACE VIEW public.notifications AS
SELECT c.cluster_id, n.log_index, n.ordinal, n.at, n.waitlist_id, n.user_id, n.seat_id, n.message
FROM projection.notifications n JOIN projection.clusters c ON c.number = n.cluster CROSS JOIN projection.position p
WHERE n.cluster <> p.cluster OR n.log_index <= p.applied_index;

CREATE OR REPLACE VIEW public.audit_log AS
SELECT c.cluster_id, a.log_index, a.ordinal, a.term, a.at, a.actor_user_id, a.actor_staff, a.actor, a.event,
       a.before, a.after, a.reason
FROM projection.audit_log a JOIN projection.clusters c ON c.number = a.cluster CROSS JOIN projection.position p
WHERE a.cluster <> p.cluster OR a.log_index <= p.applied_index;

-- `seats` are the current ones, without those that are retired.
CREATE OR REPLACE VIEW public.report_occupancy AS
WITH areas AS (
    SELECT branch, area, count(*) FILTER (WHERE NOT retired) AS seats FROM public.seats GROUP BY branch, area
), parts AS (
    SELECT s.branch, s.area, h.hour, r.status,
           extract(epoch FROM least(r.ends_at, h.hour + interval '1 hour') - greatest(r.starts_at, h.hour)) / 3600
               AS hours
    FROM public.reservations r
    JOIN public.seats s ON s.id = r.seat_id
    CROSS JOIN LATERAL generate_series(
        date_trunc('hour', r.starts_at, 'UTC'), r.ends_at - interval '1 microsecond', interval '1 hour') AS h(hour)
    WHERE r.status IN ('CONFIRMED', 'CHECKED_IN', 'COMPLETED')
)
SELECT p.branch, p.area, p.hour, a.seats,
       round(sum(p.hours), 2) AS reserved_hours,
       round(coalesce(sum(p.hours) FILTER (WHERE p.status IN ('CHECKED_IN', 'COMPLETED')), 0), 2) AS used_hours,
       CASE WHEN a.seats > 0 THEN round(100 * least(sum(p.hours), a.seats) / a.seats, 1) END AS percent
FROM parts p JOIN areas a USING (branch, area)
GROUP BY p.branch, p.area, p.hour, a.seats;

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

-- One row for each seat and each day on which it was reserved.
CREATE OR REPLACE VIEW public.report_seat_use AS
SELECT s.id AS seat_id, s.branch, s.area, (r.starts_at AT TIME ZONE 'UTC')::date AS day,
       count(*) FILTER (WHERE NOT r.continued) AS reservations,
       count(*) FILTER (WHERE r.status = 'NO_SHOW') AS no_shows,
       round(coalesce(sum(extract(epoch FROM r.ends_at - r.starts_at) / 3600)
           FILTER (WHERE r.status IN ('CONFIRMED', 'CHECKED_IN', 'COMPLETED')), 0), 2) AS hours
FROM public.reservations r JOIN public.seats s ON s.id = r.seat_id
GROUP BY s.id, s.branch, s.area, day;

-- The most reserved seats of the 30 days before the last applied log entry.
CREATE OR REPLACE VIEW public.report_busiest_seats AS
SELECT u.seat_id, u.branch, u.area, sum(u.reservations) AS reservations, sum(u.hours) AS hours
FROM public.report_seat_use u
WHERE u.day > (SELECT (applied_at AT TIME ZONE 'UTC')::date - 30 FROM public.projection)
GROUP BY u.seat_id, u.branch, u.area
ORDER BY hours DESC, reservations DESC, u.seat_id;

-- Each reservation with its user's student ID and name, and its seat's branch and area.
CREATE OR REPLACE VIEW public.report_user_history AS
SELECT r.user_id, coalesce(u.student_id, 'erased-' || r.user_id) AS student_id, coalesce(u.name, '') AS name,
       r.id AS reservation_id, s.branch, s.area, r.seat_id,
       r.starts_at, r.ends_at, r.status, r.created_at, r.checked_in_at
FROM public.reservations r
LEFT JOIN public.users u ON u.id = r.user_id
LEFT JOIN public.seats s ON s.id = r.seat_id;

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
       limits_for_guests, daily_draw, room_question, weekdays, limits_for_desk_staff, open_minutes_max, turnover_minutes
FROM projection.booking_rules WHERE epoch = (SELECT epoch FROM projection.position);

CREATE OR REPLACE VIEW public.opening_hours AS
SELECT id, branch, area, time_zone, week, special_days
FROM projection.opening_hours WHERE epoch = (SELECT epoch FROM projection.position);

CREATE OR REPLACE VIEW public.places AS
SELECT id, branch, area, name, floor, contact, plan, name_en, name_de, name_zh,
       other_names::jsonb || jsonb_strip_nulls(jsonb_build_object(
           'en', nullif(name_en, ''), 'de', nullif(name_de, ''), 'zh', nullif(name_zh, ''))) AS names
FROM projection.places WHERE epoch = (SELECT epoch FROM projection.position);

CREATE OR REPLACE VIEW public.seat_features AS
SELECT feature.key AS id, feature.value ->> 'name' AS name, feature.value -> 'names' AS names
FROM projection.places, jsonb_each(seat_features::jsonb) AS feature
WHERE epoch = (SELECT epoch FROM projection.position);

CREATE OR REPLACE VIEW public.loan_places AS
SELECT id, branch, area, label, kind, seat_id, out_of_order
FROM projection.loan_places WHERE epoch = (SELECT epoch FROM projection.position);

CREATE OR REPLACE VIEW public.allocations AS
SELECT id, title, branch, places, first_day::date, last_day::date, apply_until_at, frozen_at, list_sha256, drawn_at,
       public_number, rounds, cancelled_at, archived
FROM projection.allocations WHERE epoch = (SELECT epoch FROM projection.position);

CREATE OR REPLACE VIEW public.loans AS
SELECT id, user_id, place_id, allocation_id, first_day::date, last_day::date, ended_at, extended, key_state, key_name,
       is_code, reminded_at, last_used_at
FROM projection.loans WHERE epoch = (SELECT epoch FROM projection.position);

CREATE OR REPLACE VIEW public.applications AS
SELECT id, user_id, allocation_id, ticket, wishes, weight, status, place_id, answer_by_at, kept, left_because
FROM projection.applications WHERE epoch = (SELECT epoch FROM projection.position);

CREATE OR REPLACE VIEW public.draw_entries AS
SELECT id, user_id, branch, starts_at, ends_at, preferences, people,
       string_to_array(weekdays, ' ')::integer[] AS weekdays, stopped, requested_from::timestamp,
       requested_until::timestamp
FROM projection.draw_entries WHERE epoch = (SELECT epoch FROM projection.position);

CREATE OR REPLACE VIEW public.draw_results AS
SELECT id, branch, day::date, entries, string_to_array(winners, ' ')::integer[] AS winners, without_seat
FROM projection.draw_results WHERE epoch = (SELECT epoch FROM projection.position);

CREATE OR REPLACE VIEW public.own_texts AS
SELECT id, language, text_count
FROM projection.own_texts WHERE epoch = (SELECT epoch FROM projection.position);
