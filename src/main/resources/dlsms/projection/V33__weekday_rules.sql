-- Booking rules for some days of the week, such as 'SATURDAY, SUNDAY', and limits for desk staff.

ALTER TABLE booking_rules
    ADD COLUMN weekdays text,
    ADD COLUMN limits_for_desk_staff boolean;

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
       limits_for_guests, daily_draw, room_question, weekdays, limits_for_desk_staff
FROM projection.booking_rules WHERE epoch = (SELECT epoch FROM projection.position);
