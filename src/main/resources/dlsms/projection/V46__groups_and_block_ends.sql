-- A user's groups after the first, one per line, and when a block ends.

ALTER TABLE users
    ADD COLUMN more_groups text,
    ADD COLUMN blocked_until_at timestamptz;
