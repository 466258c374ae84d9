-- The library's default channels for messages, and its early reminder.

ALTER TABLE places
    ADD COLUMN message_channels text,
    ADD COLUMN early_reminder_hours integer;
