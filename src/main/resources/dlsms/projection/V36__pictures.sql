-- The hash of a seat's or an area's picture, and a line for each of its descriptions.

ALTER TABLE seats
    ADD COLUMN picture text,
    ADD COLUMN descriptions text;

ALTER TABLE places
    ADD COLUMN picture text,
    ADD COLUMN descriptions text;
