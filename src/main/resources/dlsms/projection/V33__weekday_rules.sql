-- Booking rules for some days of the week, such as 'SATURDAY, SUNDAY', and limits for desk staff.

ALTER TABLE booking_rules
    ADD COLUMN weekdays text,
    ADD COLUMN limits_for_desk_staff boolean;
