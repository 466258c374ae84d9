-- Open reports of seats, the counted part of extended reservations, and the requested times of shortened draw entries.

ALTER TABLE seats
    ADD COLUMN report text,
    ADD COLUMN reported_until timestamptz;

ALTER TABLE reservations ADD COLUMN counted_from timestamptz;

-- Local times, without a time zone.
ALTER TABLE draw_entries
    ADD COLUMN requested_from text,
    ADD COLUMN requested_until text;
