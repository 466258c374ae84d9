-- When the holder of a lent seat last used it.

ALTER TABLE loans ADD COLUMN last_used_at timestamptz;
