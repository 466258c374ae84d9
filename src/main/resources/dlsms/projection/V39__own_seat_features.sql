-- The library's own seat features: a JSON object with the names of each, keyed by id.

ALTER TABLE places ADD COLUMN seat_features text;
