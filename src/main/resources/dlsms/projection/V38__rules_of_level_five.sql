-- The booking rules of level 5.

ALTER TABLE booking_rules
    ADD COLUMN open_minutes_max integer,
    ADD COLUMN turnover_minutes integer;
