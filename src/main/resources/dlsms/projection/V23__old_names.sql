-- With keep_names_days, old rows of the audit log no longer say who it was, and old notifications are deleted.

ALTER TABLE clusters
    ADD COLUMN names_dropped_before timestamptz,           -- rows from before this moment lose their names
    ADD COLUMN nameless_index bigint NOT NULL DEFAULT 0;   -- the rows up to this log index have lost them
