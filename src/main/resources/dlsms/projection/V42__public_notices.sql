-- The notice that the library or a branch shows to everybody, and when it ends.

ALTER TABLE places
    ADD COLUMN notice_text text,
    ADD COLUMN notice_end_time timestamptz;
